import { type Connection, ErrorCodes, type InitializeParams, type InitializeResult } from 'vscode-languageserver'
import manifest from '../../package.json' with { type: 'json' }
import { answerRequests } from './answers.ts'
import { capabilitiesFor } from './capabilities.ts'
import { answerDeployments } from './deployments.ts'
import { diffWalkthrough } from './diff.ts'
import type { Environment } from './environment.ts'
import { handleNotifications } from './notifications.ts'
import { type DownloadCapabilities, WalkthroughDiffRequest } from './protocol.ts'
import { createRequests, rejection } from './requests.ts'
import { type ConnectionState, createSession } from './session.ts'

/** Serves one client until it exits. Requests before initialize and after shutdown are rejected. */
export function serve(connection: Connection, host: Environment): void {
  const lifecycle: ConnectionState = { state: 'new' }
  connection.onInitialize((params: InitializeParams): InitializeResult => {
    if (lifecycle.state !== 'new') throw rejection(ErrorCodes.InvalidRequest, 'The server is already initialized.')
    const session = createSession(connection, host, params)
    lifecycle.state = 'running'
    const requests = createRequests(connection, session, lifecycle)
    answerRequests(requests, session)
    requests.answer(WalkthroughDiffRequest, (_, token) => diffWalkthrough(session, token))
    answerDeployments(requests, session, handleNotifications(connection, session).lookAgain)
    return {
      capabilities: { ...capabilitiesFor(session.client), ...downloadCapabilities(host) },
      serverInfo: { name: 'whichrule', version: manifest.version },
    }
  })
  connection.onRequest(method => {
    if (lifecycle.state === 'new')
      throw rejection(ErrorCodes.ServerNotInitialized, 'The server is not initialized yet.')
    throw rejection(ErrorCodes.MethodNotFound, `Unknown request ${method}.`)
  })
  connection.onShutdown(() => {
    lifecycle.state = 'down'
  })
  connection.listen()
}

const downloadCapabilities = ({ downloads }: Environment): { experimental?: DownloadCapabilities } =>
  downloads ? { experimental: { downloadCache: downloads.uri } } : {}
