import { formatDependsOnLines, formatHolderName, formatSource } from '../../../server/src/api/answer-notes.ts'
import type { Holders } from '../../../server/src/api/permissions.ts'
import type { RequestProblem } from '../../../server/src/api/request.ts'
import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import { type ListLimit, listFirstTexts, shortenList, truncate } from '../../../server/src/base/wording.ts'
import type { Limited } from '../../../server/src/lsp/protocol.ts'
import { WHO_CAN } from '../../../server/src/lsp/who-can.ts'
import type { ParsedInput } from '../explain/choices.ts'
import type { Server } from '../server.ts'

export type HoldersResponse = (Limited<Holders> & { title: string }) | { problem: RequestProblem } | null

/** The page has the complete lists. */
const PREVIEW_LIMIT: ListLimit = { most: 3, kept: 2 }

/** Who has access, in one line for an input box. */
export async function previewHolders(server: Server, uri: string, request: string): Promise<ParsedInput> {
  const response = await server.ask<HoldersResponse>('whichrule/holders', { textDocument: { uri }, request })
  if (!response || 'problem' in response) return response ?? null
  const names = [...new Set(response.holders.map(formatHolderName))]
  const who = names.length > 0 ? listFirstTexts(names, PREVIEW_LIMIT) : `no one, according to ${formatSource(response)}`
  const byOtherVerbs = new Set(response.byOtherVerbs?.map(holder => `${formatHolderName(holder)} with ${holder.verb}`))
  const parts = [who, ...shortenList([...byOtherVerbs], PREVIEW_LIMIT), ...formatDependsOnLines(response.dependsOn)]
  const verdict = truncate(parts.join(' · '), DISPLAY_LIMITS.permissionPreview)
  return { answers: [{ explanations: [{ verdict }] }] }
}

/** Completes a "who can" query, without the completions that name a user. */
export async function completeAccess(server: Server, uri: string, question: string): Promise<string[]> {
  const [start = ''] = WHO_CAN.exec(question) ?? []
  const request = question.slice(start.length)
  const lines = await server.ask<string[]>('whichrule/requestCompletions', { textDocument: { uri }, request })
  return (lines ?? []).filter(line => line === removeUser(line)).map(line => start + line)
}

export const removeUser = (request: string): string => request.replace(/ (?:--)?as .*/, '')
