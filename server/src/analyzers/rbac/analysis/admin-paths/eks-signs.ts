/** Looks for signs that the cluster is an EKS cluster which reads the ConfigMap aws-auth. A sign only raises a doubt. */

import { memoizeByObject } from '../../../../base/memoize.ts'
import type { NamedText } from '../../../../cluster/search-scope.ts'
import type { StepContext } from './step.ts'

/** The ConfigMap in a manifest or in Terraform. It is often applied apart from the roles. */
const CONFIG_MAP = /^[ \t]*name[ \t]*[:=][ \t]*["']?aws-auth["']?[ \t\r]*$/m

/** Terraform's resource, the EKS module, and eksctl's file. */
const CLUSTER_DEFINITION =
  /^[ \t]*(?:resource[ \t]+"aws_eks_cluster"|source[ \t]*=[ \t]*"terraform-aws-modules\/eks\/aws"|apiVersion:[ \t]*["']?eksctl\.io\/)/gm

/** In this mode, EKS only reads access entries. */
const API_MODE = /^[ \t]*authentication(?:_m|M)ode[ \t]*[:=][ \t]*["']?API\b/gm

const CLUSTER_USE = /\baws eks update-kubeconfig\b|\beksctl create cluster\b|^[ \t]*data[ \t]+"aws_eks_cluster"/m

const ROLE_ANNOTATION = 'eks.amazonaws.com/role-arn'

/** The prefix of the users and groups that EKS binds in each of its clusters. */
const SUBJECT_PREFIX = 'eks:'

const countMatches = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** Returns false if each cluster that the files define ignores aws-auth, and undefined if the files do not mention EKS. */
const searchTexts = memoizeByObject((listTexts: () => readonly NamedText[]): boolean | undefined => {
  const texts = listTexts()
    .map(({ text }) => text())
    .filter(text => text.includes('eks') || text.includes('aws-auth'))
  if (texts.some(text => CONFIG_MAP.test(text))) return true
  const definitions = texts.filter(text => countMatches(text, CLUSTER_DEFINITION) > 0)
  if (definitions.length === 0) return texts.some(text => CLUSTER_USE.test(text)) || undefined
  return definitions.some(text => countMatches(text, CLUSTER_DEFINITION) > countMatches(text, API_MODE))
})

const hasEksObjects = memoizeByObject(
  ({ serviceAccounts, bindings }: StepContext['index']): boolean =>
    serviceAccounts.some(({ model }) => model.metadata.annotations.has(ROLE_ANNOTATION)) ||
    bindings.some(({ model }) => model.subjects.some(({ name }) => name.startsWith(SUBJECT_PREFIX))),
)

export const mayUseAwsAuth = ({ cluster, index }: StepContext): boolean =>
  cluster.findConfigMap('kube-system', 'aws-auth') !== undefined ||
  cluster.cloudIdentities.some(({ isFromAwsAuth }) => isFromAwsAuth) ||
  ((cluster.listTexts && searchTexts(cluster.listTexts)) ?? hasEksObjects(index))
