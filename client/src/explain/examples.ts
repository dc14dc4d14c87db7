import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import type { Server } from '../server.ts'
import type { ExplainedRequest } from './explained.ts'

type Asked = Omit<ExplainedRequest, 'request'>

/**
 * Lists example requests for the policies at the cursor. Unless one object provides examples, it adds requests built
 * from the files' service accounts and workloads, so that the examples use real names.
 */
export async function listExamples(server: Pick<Server, 'ask'>, { uri, kind, document }: Asked): Promise<string[]> {
  const textDocument = { uri }
  const complete = async (request: string): Promise<string[]> => {
    const lines = await server.ask<string[]>('whichrule/requestCompletions', { textDocument, request })
    return (lines ?? []).slice(0, DISPLAY_LIMITS.names)
  }
  const policyExamples =
    (await server.ask<string[]>('whichrule/requestExamples', { textDocument, kind, document })) ?? []
  if (document !== undefined && policyExamples.length > 0) return policyExamples
  const isKindInScope = (...kinds: string[]) => kind === undefined || kinds.includes(kind)
  const requests = isKindInScope('rbac', 'audit-policy') ? await complete('list secrets -A --as ') : []
  // Completing "->" lists the possible sources. Completing each of those adds a destination.
  const sources = isKindInScope('network-policy') ? await complete('->') : []
  const connections = await Promise.all(sources.map(async source => (await complete(source)).slice(0, 1)))
  const lines = [...policyExamples.slice(0, DISPLAY_LIMITS.names), ...requests, ...connections.flat()]
  return [...new Set(lines.map(line => line.trim()))]
}
