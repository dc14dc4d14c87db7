/** Handles the requests of "Add as Test", and of the button that runs the tests. */

import { isGoFile } from '../../base/file-names.ts'
import type { Task } from '../../base/task.ts'
import { addExpectationToConfig } from '../../config/add-expectation.ts'
import { proposeComment, proposeExpectation } from '../../features/query/comments/to-expectation.ts'
import { readObjectParam, readOptionalTextParam, readTextParam } from '../connection/params.ts'
import {
  AddExpectationRequest,
  CheckExpectationsRequest,
  ProposeExpectationRequest,
  type ProposeParams,
  type ProposeResult,
} from '../protocol.ts'
import type { Requests } from '../session/requests.ts'
import type { OpenText, Session } from '../session/session.ts'
import { selectRequestedDocuments } from './requested-objects.ts'

export function registerExpectationRequests({ answer, answerText }: Requests, session: Session): void {
  answerText(ProposeExpectationRequest, null, handleProposal)
  answer(AddExpectationRequest, params => {
    const text = readTextParam(params, 'text')
    const expectation = readTextParam(params, 'expectation')
    return addExpectationToConfig(text, expectation, readOptionalTextParam(params, 'target')) ?? null
  })
  answer(CheckExpectationsRequest, async () => {
    await session.workspace.refreshAllFiles()
    return session.workspaceProblems.checkExpectations()
  })
}

/** Proposes the expectation for an answer, with the settings and files that its configuration is checked with. */
async function handleProposal(
  { session: { workspace, selections, scopes, host }, uri, stream }: OpenText,
  params: ProposeParams,
): Promise<Task<ProposeResult> | ProposeResult> {
  const request = readTextParam(params, 'request')
  readObjectParam(readObjectParam(params.shown, 'shown').outcome, 'shown.outcome')
  const configuration = workspace.groupNameOf(uri)
  const { selection } = selections.selectionFor(uri) ?? {}
  if (params.shown.word === 'Depends') return null
  if (selection?.context !== undefined) return { reason: 'A test cannot rely on a live cluster.' }
  const isInFolders = workspace.isChecked(configuration) && (workspace.isChecked(uri) || isGoFile(uri))
  if (!isInFolders) return { reason: 'A test can only rely on files in a workspace folder.' }
  if (host.isSafeToWrite?.(configuration) === false)
    return { reason: '.whichrule.yaml links to a file outside of the repository.' }
  const { options, isDisabled } = await scopes.settingsFor(configuration)
  if (isDisabled) return { reason: 'Whichrule is disabled for .whichrule.yaml.' }
  const snapshot = await workspace.whenRead(uri)
  const target = snapshot.settings.targets?.find(({ name }) => name === selection?.name)?.name
  function* propose(): Task<ProposeResult> {
    const result = yield* proposeExpectation(request, params.shown, snapshot, { ...options, target })
    if (!result) return null
    if ('expectation' in result) return { configuration, ...result, target }
    const [document] = params.shown.kind === 'audit-policy' ? selectRequestedDocuments(stream, params) : []
    const asComment =
      document && (yield* proposeComment(request, params.shown, { uri, document }, { ...options, snapshot }))
    return asComment ? { configuration, ...asComment } : { reason: `The test would fail. ${result.error}` }
  }
  return propose()
}
