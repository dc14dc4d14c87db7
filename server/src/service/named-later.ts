import type { Finding } from '../kinds/finding.ts'
import type { KubernetesObject } from '../objects/object.ts'

/** "name: ##NAME##" for sed, which YAML reads as a comment, or "# name is set at runtime" in the files of an operator. */
const NAMED_LATER = /\bname: ##\w+##|# name\b.{0,80}\bat run ?time\b/i

const isNamedLater = ({ document }: KubernetesObject): boolean => NAMED_LATER.test(document.text)

/** A missing name is not an error if the document says that a program fills in names before it is applied. */
export function unlessNamedLater(finding: Finding, object: KubernetesObject): Finding {
  const isName = finding.rule === 'apiserver/required' && /\.name(?:space)?$/.test(finding.apiServer?.path ?? '')
  return isName && object.shared(isNamedLater) ? { ...finding, severity: 'hint' } : finding
}
