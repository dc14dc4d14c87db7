/** "Add as Test": appends the current request and its answer to .whichrule.yaml. */

import {
  type CancellationToken,
  CancellationTokenSource,
  commands,
  type ExtensionContext,
  l10n,
  workspace,
} from 'vscode'
import type { AddedExpectation, ExpectationProposal, ProposeParams } from '../../../server/src/lsp/protocol.ts'
import { rewriteConfiguration } from '../base/apply-files.ts'
import { notify } from '../base/notifications.ts'
import type { Server } from '../server/server.ts'
import { type Explained, findDecidingExplanation } from './explained.ts'
import { ANSWER_COMMANDS } from './page.ts'
import { revealRange } from './reveal.ts'
import type { ExplainSession } from './session.ts'

/**
 * Registers the command, and asks the server for a proposal after each answer. `showButton` gets whether there is one.
 * The answer never waits for it.
 */
export function offerAddingTest(
  context: ExtensionContext,
  server: Server,
  session: ExplainSession,
  showButton: (isShown: boolean) => void,
): void {
  let proposal: Promise<ExpectationProposal | undefined> | undefined
  let cancellation: CancellationTokenSource | undefined
  let lastParamsJson: string | undefined

  async function update(explained: Explained | undefined): Promise<void> {
    const params = explained && toProposeParams(explained)
    // The button stays while the same verdict is verified again, so that it does not flicker after each edit.
    if (JSON.stringify(params) !== lastParamsJson) showButton(false)
    lastParamsJson = JSON.stringify(params)
    cancellation?.cancel()
    cancellation = new CancellationTokenSource()
    const { token } = cancellation
    proposal = params && requestProposal(server, params, token)
    const isProposed = (await proposal) !== undefined
    if (!token.isCancellationRequested) showButton(isProposed)
  }

  context.subscriptions.push(
    session.onDidChange(update),
    commands.registerCommand(ANSWER_COMMANDS.addAsTest, async () => {
      const latestProposal = await proposal
      if (latestProposal) await addTest(server, latestProposal)
    }),
  )
}

function toProposeParams(explained: Explained): ProposeParams | undefined {
  const explanation = findDecidingExplanation(explained)
  if (!explanation) return undefined
  const { kind, word, outcome } = explanation
  return { textDocument: { uri: explained.uri }, request: explained.request, shown: { kind, word, outcome } }
}

async function requestProposal(server: Server, params: ProposeParams, token: CancellationToken) {
  const proposal = await server.ask<ExpectationProposal | null>('whichrule/proposeExpectation', params, token)
  if (!proposal) return undefined
  const isReadOnly = workspace.fs.isWritableFileSystem(server.uriOf(proposal.configuration).scheme) === false
  return isReadOnly ? undefined : proposal
}

async function addTest(server: Server, { configuration, expectation, target }: ExpectationProposal): Promise<void> {
  const uri = server.uriOf(configuration)
  const added = await rewriteConfiguration(uri, 'unless edited', text =>
    server.ask<AddedExpectation | null>('whichrule/addExpectation', { text, expectation, target }),
  )
  if (added) await revealRange(String(uri), added.range)
  else notify('error', l10n.t('The test is not added. Fix the errors in .whichrule.yaml first.'))
}
