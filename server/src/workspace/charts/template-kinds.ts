/** Tells from the text of a template which kinds it can print, so that only the templates that matter have to run. */

import { memoizeByObject } from '../../base/memoize.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import type { ChartFile } from '../../helm/types.ts'

/** The kinds that a template can print; undefined if it can print any, as with `{{ toYaml .Values.extraObjects }}`. */
export function findTemplateKinds(template: string): string[] | undefined {
  const documents = template.split(/^---/m).filter(part => HAS_CONTENT.test(part))
  const kindsByDocument = documents.map(findDocumentKinds)
  const isKnown =
    documents.length > 0 && !/^items:/m.test(template) && kindsByDocument.every(({ length }) => length > 0)
  return isKnown ? kindsByDocument.flat() : undefined
}

const HAS_CONTENT = /^[^{#\s]|^ *\{\{-? *(?:include|template|tpl|toYaml)\b/m

/** An action at the start of a line whose output is not indented. It can print further documents of any kind. */
const TOP_LEVEL_HELPER = /^\{\{-? *(?:include|template|tpl)\b(?!.*indent)/m

/** A kind that is computed is told by the other fields. The result is empty if none tells it. */
function findDocumentKinds(document: string): readonly string[] {
  if (TOP_LEVEL_HELPER.test(document)) return []
  const written = listWrittenKinds(document)
  if (!written.includes('')) return written
  const byField = KINDS_BY_FIELD.flatMap(([field, kinds]) => (field.test(document) ? kinds : []))
  return byField.length > 0 ? [...written.filter(kind => kind !== ''), ...byField] : []
}

const KINDS_BY_FIELD: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^roleRef:/m, ['RoleBinding', 'ClusterRoleBinding']],
  [/^rules:/m, ['Role', 'ClusterRole']],
  [/^ +(?:pod|endpoint)Selector:/m, NETWORK_POLICY_KINDS],
  [/^ +(?:containers|template):/m, WORKLOAD_KINDS],
]

/** The values of the lines that start with "kind:". One that is computed, also in part, is "". */
export const listWrittenKinds = (text: string): string[] =>
  Array.from(text.matchAll(/^kind: *["']?(\w*)(\{\{)?/gm), ([, kind = '', action]) => (action ? '' : kind))

/** Whether Helm prints its output. */
const isTemplate = ({ path }: ChartFile): boolean =>
  /(?:^|\/)templates\//.test(path) && !/\/(?:_[^/]*|NOTES\.txt)$/.test(path)

const kindsOfFile = memoizeByObject((file: ChartFile) => (isTemplate(file) ? findTemplateKinds(file.text()) : []))

export const canPrintKind = (file: ChartFile, kinds: readonly string[]): boolean =>
  kindsOfFile(file)?.some(kind => kinds.includes(kind)) ?? true

/** Whether a template can change the values for later ones, so that it has to run whatever it prints. */
export const canChangeValues = memoizeByObject(
  (file: ChartFile): boolean => isTemplate(file) && /\b(?:set|unset|merge\w*) +\(?\$?\.Values\b/.test(file.text()),
)
