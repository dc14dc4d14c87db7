import { groupBy } from '../../base/group-by.ts'
import { isRequestMapping, type JsonObject } from '../model/value.ts'
import type { ParsedText, WrittenConnection } from '../model/written.ts'
import { connectionOfFlow, type Flow, flowKey, isDeniedFlow } from './flow.ts'
import { readJsonFlow } from './json.ts'
import { readTextFlows } from './text.ts'

/** The flows of Hubble in a text: lines, one JSON object, or one JSON object in each line. */
export function readHubbleFlows(text: string): Flow[] {
  const whole = parseJsonLine(text)
  const objects = whole ? [whole] : text.split('\n').map(parseJsonLine).filter(isRequestMapping)
  return objects.length > 0 ? objects.flatMap(object => readJsonFlow(object) ?? []) : readTextFlows(text)
}

/** Parses a JSON object, skipping any prefix such as the file name that grep prints. */
export function parseJsonLine(text: string): JsonObject | undefined {
  if (!text.includes('"') || !text.trimEnd().endsWith('}')) return undefined
  try {
    const value: unknown = JSON.parse(text.slice(text.indexOf('{')))
    return isRequestMapping(value) ? value : undefined
  } catch {
    return undefined
  }
}

/**
 * Converts Hubble flows to deduplicated connections. If a policy denied any flow, only denied flows are returned.
 * An empty list gives undefined, so that the caller can try other formats.
 */
export function parseFlows(flows: readonly Flow[]): ParsedText | undefined {
  const results = (flows.some(isDeniedFlow) ? flows.filter(isDeniedFlow) : flows).map(connectionOfFlow)
  const connections = results.filter((result): result is WrittenConnection => !('problem' in result))
  if (connections.length === 0) return results.find(result => 'problem' in result)
  return { requests: [...groupBy(connections, flowKey).values()].flatMap(repeats => repeats.slice(0, 1)) }
}
