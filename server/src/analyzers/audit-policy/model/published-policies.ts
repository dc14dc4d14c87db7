/** The audit policies of managed clusters, which are in no file of their users. */

import type { SourceText } from '../../../api/text.ts'
import { memoize } from '../../../base/memoize.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { listSourceDocuments } from '../../../objects/source-documents.ts'
import { documentAsObject } from '../../../objects/whole-object.ts'
import { AKS_AUDIT_RULES, EKS_AUDIT_RULES, type PublishedRule } from './published-rules.ts'

const POLICIES = new Map<string, { cloud: string; month: string; rules: readonly PublishedRule[] }>([
  ['eks', { cloud: 'EKS', month: 'October 2026', rules: EKS_AUDIT_RULES }],
  ['aks', { cloud: 'AKS', month: 'August 2026', rules: AKS_AUDIT_RULES }],
])

interface PublishedPolicy {
  /** Its `uri` is the policy's name, and not that of a file. */
  object: KubernetesObject
  source: SourceText
  /** "the audit policy that AKS published in August 2026" */
  title: string
}

/** Returns undefined for any other name than "eks" and "aks". */
export const findPublishedPolicy = (name: string): PublishedPolicy | undefined =>
  POLICIES.has(name) ? buildPolicy(name) : undefined

const buildPolicy = memoize((name: string): PublishedPolicy | undefined => {
  const { cloud, month, rules = [] } = POLICIES.get(name) ?? {}
  const items = rules.map(rule => `  - ${JSON.stringify(rule)}\n`)
  const text = `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${items.join('')}`
  const source = { uri: name, text }
  const [first] = listSourceDocuments([source])
  const object = first && documentAsObject(name, first.document)
  return object && { object, source, title: `the audit policy that ${cloud} published in ${month}` }
})
