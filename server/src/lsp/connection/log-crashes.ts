import { type Connection, ResponseError } from 'vscode-languageserver'
import { formatCrash } from '../../base/crash.ts'

type Callback = (...args: unknown[]) => unknown
type Registrations = Record<'onInitialize' | 'onRequest' | 'onNotification', Callback>

/**
 * Wraps a connection, so that a handler's unexpected error is logged with the version and its stack. The LSP library
 * only reports the message.
 */
export function withCrashLogging(connection: Connection): Connection {
  function wrapHandler(handler: Callback): Callback {
    return async (...args) => {
      try {
        return await handler(...args)
      } catch (error) {
        // A ResponseError is an intended answer, for example to a canceled request.
        if (!(error instanceof ResponseError)) connection.console.error(formatCrash(error))
        throw error
      }
    }
  }

  /** In all of the library's overloads, the handler is the last argument. */
  function wrapRegistration(register: Callback): Callback {
    return (...args) => register(...args.slice(0, -1), wrapHandler(args.at(-1) as Callback))
  }

  const { onInitialize, onRequest, onNotification } = connection as Registrations
  return {
    ...connection,
    onInitialize: wrapRegistration(onInitialize),
    onRequest: wrapRegistration(onRequest),
    onNotification: wrapRegistration(onNotification),
  } as Connection
}
