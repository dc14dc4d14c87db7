import type { CancellationToken } from 'vscode'
import type { UnusablePolicy } from '../../../server/src/lsp/protocol.ts'
import { askAboutFile, type PageAnswer } from '../page/questions.ts'
import type { Server } from '../server/server.ts'

/** Sends a question about a file's audit policy. If kube-apiserver rejects the policy, the page shows the error. */
export async function askAboutAuditPolicy<R extends object>(
  server: Server,
  method: string,
  params: { textDocument: { uri: string } },
  token: CancellationToken,
): Promise<PageAnswer<R>> {
  const answer = await askAboutFile<R | UnusablePolicy>(server, method, params, token)
  if ('problem' in answer) return answer
  const { result } = answer
  return isUnusable(result) ? { problem: result.unusable } : { result }
}

const isUnusable = (result: object): result is UnusablePolicy => 'unusable' in result
