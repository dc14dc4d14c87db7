/** Searches a file that is not evaluated for a binding of a role. */

import { isManifestFileName } from '../../base/file-names.ts'
import type { SourceFile } from './source-file.ts'

/** How a command, Terraform and the values of a chart name a role. The group is that name, or a variable. */
const ROLE_MENTIONS = [
  /rolebinding\b(?:.|\\\n)*?--(?:cluster)?role[= ]+["']?([\w:.${}-]+)/g,
  /\brole_?ref"?\s*=?\s*\{[^{}]*?\bname"?\s*=\s*"?([\w:.${}-]+)/gi,
  /(?:[cC]luster_?[rR]ole|[rR]oleName|[rR]oleRef|[eE]xistingRole)\w*(?:\.name)?["']?\s*[:=]\s*["']?([\w:.-]+)/g,
]

/** A manifest in the text of a script or of Terraform. */
const EMBEDDED_ROLE_REF = /\broleRef:(?:[^\n]*\n){0,3}?[^\n]*?\bname: *["']?([\w:.${}-]+)/g

export function mentionsRole(file: SourceFile, roleName: string): boolean {
  if (!file.text().includes(roleName)) return false
  const text = file.text().replace(/^[ \t]*(?:#|\/\/).*/gm, '')
  const patterns = isManifestFileName(file.path) ? ROLE_MENTIONS : [...ROLE_MENTIONS, EMBEDDED_ROLE_REF]
  const names = patterns.flatMap(pattern =>
    Array.from(text.matchAll(pattern), ([, name = '']) => name.replace(/\}$/, '')),
  )
  const isAssigned = [...text.matchAll(/= *["']?([\w:.-]+)/g)].some(([, value]) => value === roleName)
  return names.some(name => name === roleName || (isAssigned && /^(?:\$|var\.|local\.|each\.)/.test(name)))
}
