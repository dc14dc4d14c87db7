/** Handles the requests of "Add as Test", and of the button that runs the tests. */

import { isGoFile } from '../../base/file-names.ts'
import type { Task } from '../../base/task.ts'
import { addExpectationToConfig } from '../../config/add-expectation.ts'
import { proposeExpectation } from '../../features/query/comments/to-expectation.ts'
import { readObjectParam, readOptionalTextParam, readTextParam } from '../connection/params.ts'
import {
  AddExpectationRequest,
  CheckExpectationsRequest,
  type ExpectationProposal,
  ProposeExpectationRequest,
  type ProposeParams,
} from '../protocol.ts'
import type { Requests } from '../session/requests.ts'
import type { OpenText, Session } from '../session/session.ts'

export function registerExpectationRequests({ answer, answerText }: Requests, session: Session): void {
  answerText(ProposeExpectationRequest, null, handleProposal)
  answer(AddExpectationRequest, params => {
    const [text, expectation] = [readTextParam(params, 'text'), readTextParam(params, 'expectation')]
    return addExpectationToConfig(text, expectation, readOptionalTextParam(params, 'target')) ?? null
  })
  answer(CheckExpectationsRequest, async () => {
    // A file watcher can miss changes, and the user asks for certainty.
    await session.workspace.listAgain()
    return session.workspaceProblems.checkExpectations()
  })
}

/** Proposes the expectation for an answer, with the settings and files that its configuration is checked with. */
async function handleProposal(
  { session: { workspace, selections, scopes, host }, uri }: OpenText,
  params: ProposeParams,
): Promise<Task<ExpectationProposal | null> | null> {
  const request = readTextParam(params, 'request')
  readObjectParam(readObjectParam(params.shown, 'shown').outcome, 'shown.outcome')
  const configuration = workspace.groupNameOf(uri)
  const { selection } = selections.selectionFor(uri) ?? {}
  // A test cannot rely on a live cluster, or on files outside the folders, such as those of the walkthrough.
  const isInFolders = workspace.isChecked(configuration) && (workspace.isChecked(uri) || isGoFile(uri))
  if (!isInFolders || selection?.context !== undefined) return null
  if (host.isSafeToWrite?.(configuration) === false) return null
  const { options, isDisabled } = await scopes.settingsFor(configuration)
  if (isDisabled) return null
  const snapshot = await workspace.whenRead(uri)
  const target = snapshot.settings.targets?.find(({ name }) => name === selection?.name)?.name
  function* propose(): Task<ExpectationProposal | null> {
    const expectation = yield* proposeExpectation(request, params.shown, snapshot, { ...options, target })
    return expectation === undefined ? null : { configuration, expectation, target }
  }
  return propose()
}
