import type { Change, Json } from '../yaml/change.ts'
import { applySpanEdits } from '../yaml/edit/span-edit.ts'
import { editsForChanges } from '../yaml/edit.ts'
import { deref } from '../yaml/fields.ts'
import { nodeAt } from '../yaml/locate.ts'
import { parseDocument } from '../yaml/parse-document.ts'
import type { Deployment } from './deployments.ts'

/** The text of a configuration with one more deployment, or with this one in place of another. undefined if it cannot be edited. */
export function addDeploymentToConfig(given: string, name: string, deployment: Deployment): string | undefined {
  const text = parseDocument(given).root ? given : `${given.replace(/[^\n]$/, '$&\n')}deployments:\n`
  const document = parseDocument(text)
  const value: Json = JSON.parse(JSON.stringify(deployment))
  const deploymentsNode = deref(nodeAt(document.root, ['deployments']))
  const change: Change = !deploymentsNode
    ? { op: 'insert', path: [], key: 'deployments', value: { [name]: value } }
    : deploymentsNode.type !== 'mapping'
      ? { op: 'set', path: ['deployments'], value: { [name]: value } }
      : nodeAt(deploymentsNode, [name])
        ? { op: 'set', path: ['deployments', name], value }
        : { op: 'insert', path: ['deployments'], key: name, value }
  const edits = document.problems.length > 0 ? [] : editsForChanges(document, [change])
  return edits.length > 0 ? applySpanEdits(text, edits) : undefined
}
