/** Looks for signs that the cluster is an EKS cluster which reads the ConfigMap aws-auth. A sign only raises a doubt. */

import { hasOnlyApiMode } from '../../../../base/cloud-grants.ts'
import { memoizeByObject } from '../../../../base/memoize.ts'
import type { NamedText } from '../../../../cluster/search-scope.ts'
import type { StepContext } from './step.ts'

/** The ConfigMap in a manifest or in Terraform. It is often applied apart from the roles. */
const CONFIG_MAP = /^[ \t]*name[ \t]*[:=][ \t]*["']?aws-auth["']?[ \t\r]*$/m

const CLUSTER_USE = /\baws eks update-kubeconfig\b|\beksctl create cluster\b|^[ \t]*data[ \t]+"aws_eks_cluster"/m

const ROLE_ANNOTATION = 'eks.amazonaws.com/role-arn'

/** The prefix of the users and groups that EKS binds in each of its clusters. */
const SUBJECT_PREFIX = 'eks:'

/** Returns false if each cluster that the files define ignores aws-auth, and undefined if the files do not mention EKS. */
const searchTexts = memoizeByObject((listTexts: () => readonly NamedText[]): boolean | undefined => {
  const texts = listTexts()
    .map(({ text }) => text())
    .filter(text => text.includes('eks') || text.includes('aws-auth'))
  if (texts.some(text => CONFIG_MAP.test(text))) return true
  const isApiOnly = hasOnlyApiMode(texts)
  return isApiOnly === undefined ? texts.some(text => CLUSTER_USE.test(text)) || undefined : !isApiOnly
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
