import { escapeMarkdown, inlineCode, joinParagraphs } from '../../../base/markdown.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { Path } from '../../../yaml/path.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { Editing, Refactoring } from '../../contract/editing.ts'
import { setUpAuditingFixes } from '../analysis/setup.ts'
import { defaultOfFlag, findFlagDefinition } from '../model/flags.ts'
import { readApiServerFlags } from '../model/read-flags.ts'
import { readApiServer } from '../model/server-of.ts'

/** What an editor offers where the arguments of kube-apiserver are written. */
export const editing: Partial<Editing> = { hover, refactorings, answersRequests: false }

function hover(object: KubernetesObject, { path }: { path: Path }, { version }: CheckContext): string | undefined {
  const words = readApiServer(object)?.arguments ?? []
  const word = words.find(word => word.path.every((step, i) => step === path[i]))
  const name = word && /^--([^=]+)/.exec(word.text)?.[1]
  const definition = name === undefined ? undefined : findFlagDefinition(name.replaceAll('_', '-'))
  if (name === undefined || !definition) return undefined
  const initial = defaultOfFlag(definition, version)
  const unset = initial === '' ? undefined : `Default: ${inlineCode(initial)}`
  return joinParagraphs(`**--${escapeMarkdown(name)}**`, escapeMarkdown(definition.description), unset)
}

function refactorings(object: KubernetesObject): Refactoring[] {
  const server = readApiServer(object)
  if (!server || server.incomplete || server.misread.length > 0) return []
  const flags = readApiServerFlags(server.arguments)
  return flags.given.size + flags.bad.length > 0 ? [] : setUpAuditingFixes({ server, flags })
}
