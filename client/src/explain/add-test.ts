/** "Add as Test": appends the current request and its answer to .whichrule.yaml, or to the explained audit policy. */

import {
  type CancellationToken,
  CancellationTokenSource,
  commands,
  type ExtensionContext,
  l10n,
  Range,
  WorkspaceEdit,
  workspace,
} from 'vscode'
import type {
  AddedExpectation,
  ExpectationProposal,
  ProposeParams,
  ProposeResult,
} from '../../../server/src/lsp/protocol.ts'
import { describeChangedFile, rewriteConfiguration } from '../base/apply-files.ts'
import { notify } from '../base/notifications.ts'
import { serializeRuns } from '../base/serially.ts'
import type { Server } from '../server/server.ts'
import { type Explained, findDecidingExplanation } from './explained.ts'
import { ANSWER_COMMANDS } from './page.ts'
import type { TestButton } from './page-script.ts'
import { revealRange } from './reveal.ts'
import type { ExplainSession } from './session.ts'

/**
 * Registers the command, and asks the server for a proposal after each answer. The answer never
 * waits for it.
 */
export function offerAddingTest(
  context: ExtensionContext,
  server: Server,
  session: ExplainSession,
  showButton: (state: TestButton) => void,
): void {
  let proposal: Promise<ProposeResult | undefined> | undefined
  let cancellation: CancellationTokenSource | undefined
  let lastParamsJson: string | undefined

  async function update(explained: Explained | undefined): Promise<void> {
    const params = explained && toProposeParams(explained)
    // The button stays while the same verdict is verified again, so that it does not flicker after each edit.
    if (JSON.stringify(params) !== lastParamsJson) showButton({ isShown: false })
    lastParamsJson = JSON.stringify(params)
    cancellation?.cancel()
    cancellation = new CancellationTokenSource()
    const { token } = cancellation
    proposal = params && requestProposal(server, params, token)
    const result = await proposal
    if (token.isCancellationRequested) return
    showButton(result && 'reason' in result ? { isShown: true, ...result } : { isShown: Boolean(result) })
  }

  async function addProposal(): Promise<void> {
    const latestProposal = await proposal
    if (!latestProposal) return
    if ('reason' in latestProposal) notify('information', latestProposal.reason)
    else if (latestProposal.comment) await addComment(server, latestProposal.expectation, latestProposal.comment)
    else await addTest(server, latestProposal)
  }

  // The two edits of a double click would collide. One after the other, the second finds the test and adds nothing.
  context.subscriptions.push(
    session.onDidChange(update),
    commands.registerCommand(ANSWER_COMMANDS.addAsTest, serializeRuns(addProposal)),
  )
}

function toProposeParams(explained: Explained): ProposeParams | undefined {
  const explanation = findDecidingExplanation(explained)
  if (!explanation) return undefined
  const { kind, word, outcome, document } = explanation
  return { textDocument: { uri: explained.uri }, request: explained.request, document, shown: { kind, word, outcome } }
}

async function requestProposal(server: Server, params: ProposeParams, token: CancellationToken) {
  const proposal = await server.ask<ProposeResult>('whichrule/proposeExpectation', params, token)
  if (!proposal || 'reason' in proposal) return proposal
  const isReadOnly = workspace.fs.isWritableFileSystem(server.uriOf(proposal.configuration).scheme) === false
  return isReadOnly ? { reason: l10n.t('The workspace is read-only.') } : proposal
}

async function addTest(server: Server, { configuration, expectation, target }: ExpectationProposal): Promise<void> {
  const uri = server.uriOf(configuration)
  const added = await rewriteConfiguration(uri, 'unless edited', text =>
    server.ask<AddedExpectation | null>('whichrule/addExpectation', { text, expectation, target }),
  )
  if (added) await revealRange(String(uri), added.range)
  else notify('error', l10n.t('The test is not added. Fix the errors in .whichrule.yaml first.'))
}

async function addComment(server: Server, expectation: string, place: { uri: string; line: number }): Promise<void> {
  const document = await workspace.openTextDocument(server.uriOf(place.uri))
  const { uri, isDirty } = document
  const comment = `# expect: ${expectation}`
  // Until the answer is renewed, the proposal names the line that an added comment has taken.
  const nearbyText = document.getText(new Range(Math.max(place.line - 1, 0), 0, place.line + 1, 0))
  if (nearbyText.split(/\r?\n/).includes(comment)) return
  const range = new Range(place.line, 0, place.line, comment.length)
  const edit = new WorkspaceEdit()
  edit.insert(uri, range.start, `${comment}\n`)
  if (!(await workspace.applyEdit(edit))) return void notify('error', describeChangedFile())
  if (!isDirty) await document.save()
  await revealRange(String(uri), range)
}
