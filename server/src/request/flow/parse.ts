import { listLogRecords, parseJsonObject } from '../document/split-log.ts'
import type { ParsedText, WrittenConnection } from '../model/written.ts'
import { connectionOfFlow, type Flow, flowKey, isDeniedFlow } from './flow.ts'
import { readJsonFlow } from './json.ts'
import { readTextFlows } from './text.ts'

/** The flows of Hubble in a text: lines, or JSON objects. */
export function readHubbleFlows(text: string): Flow[] {
  const objects = listLogRecords(text).flatMap(({ type, start, end }) =>
    type === 'object' ? [parseJsonObject(text.slice(start, end)) ?? {}] : [],
  )
  return objects.length > 0 ? objects.flatMap(object => readJsonFlow(object) ?? []) : readTextFlows(text)
}

/**
 * Converts Hubble flows to deduplicated connections. If a policy denied any flow, only denied flows are returned.
 * An empty list gives undefined, so that the caller can try other formats.
 */
export function parseFlows(flows: readonly Flow[]): ParsedText | undefined {
  const results = (flows.some(isDeniedFlow) ? flows.filter(isDeniedFlow) : flows).map(connectionOfFlow)
  const connections = results.filter((result): result is WrittenConnection => !('problem' in result))
  if (connections.length === 0) return results.find(result => 'problem' in result)
  return { requests: [...Map.groupBy(connections, flowKey).values()].flatMap(repeats => repeats.slice(0, 1)) }
}
