import type { AnnotatedKind, KnownAnnotation } from './known-annotation.ts'
import { BOOLEAN, GOOGLE_ACCOUNT, GUID, ROLE_ARN, TRUE } from './value-syntax.ts'

const RBAC: readonly AnnotatedKind[] = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding']
const ACCOUNT: readonly AnnotatedKind[] = ['ServiceAccount']
const ALL: readonly AnnotatedKind[] = [...RBAC, ...ACCOUNT]
const POD = { on: [], belongs: 'a Pod', isReadOnPods: true } as const
const ON_ACCOUNT_OR_POD = { on: ACCOUNT, belongs: 'a ServiceAccount or a Pod', isReadOnPods: true } as const
const ON_ACCOUNT: Pick<KnownAnnotation, 'on' | 'belongs'> = { on: ACCOUNT, belongs: 'a ServiceAccount' }
const ANYWHERE: Pick<KnownAnnotation, 'on' | 'belongs'> = { on: ALL, belongs: 'any object' }
const ON_SECRET: Pick<KnownAnnotation, 'on' | 'belongs'> = {
  on: [],
  belongs: 'a Secret of type kubernetes.io/service-account-token',
}
const ON_NAMESPACE: Pick<KnownAnnotation, 'on' | 'belongs'> = { on: [], belongs: 'a Namespace' }

const HELM_HOOKS = ['install', 'delete', 'upgrade', 'rollback'].flatMap(event => [`pre-${event}`, `post-${event}`])
const ARGO_HOOKS = ['PreSync', 'Sync', 'PostSync', 'SyncFail', 'Skip', 'PreDelete', 'PostDelete']

/** Helm's names for the hooks of Argo CD. */
const HELM_TO_ARGO = {
  'pre-install': 'PreSync',
  'pre-upgrade': 'PreSync',
  'post-install': 'PostSync',
  'post-upgrade': 'PostSync',
  'pre-delete': 'PreDelete',
  'post-delete': 'PostDelete',
}

/**
 * Annotations (and labels that are mistaken for annotations) on roles, bindings and service accounts: kubernetes/website
 * (labels-annotations-taints), the READMEs of amazon-eks-pod-identity-webhook and azure-workload-identity, helm
 * (pkg/release/v1/hook.go, pkg/kube/resource_policy.go), argo-cd (gitops-engine/pkg/sync/common/types.go).
 */
export const KNOWN_ANNOTATIONS: readonly KnownAnnotation[] = [
  {
    key: 'rbac.authorization.kubernetes.io/autoupdate',
    means:
      'On a default role or binding: whether kube-apiserver adds missing permissions and subjects when it starts. On other roles and bindings, only kubectl auth reconcile reads it.',
    on: RBAC,
    belongs: 'a role or binding',
    value: BOOLEAN,
    mistaken: ['rbac.authorization.k8s.io/autoupdate'],
  },
  ...['admin', 'edit', 'view'].map(
    (name): KnownAnnotation => ({
      key: `rbac.authorization.k8s.io/aggregate-to-${name}`,
      means: `Adds the rules of this ClusterRole to the ClusterRole ${name}.`,
      on: ['ClusterRole'],
      belongs: 'a ClusterRole',
      value: BOOLEAN,
      label: true,
    }),
  ),
  { key: 'kubernetes.io/description', means: 'A human-readable description.', ...ANYWHERE },
  {
    key: 'kubernetes.io/enforce-mountable-secrets',
    means: 'Pods that use this service account can mount only the Secrets listed in it.',
    ...ON_ACCOUNT,
    value: TRUE,
  },
  {
    key: 'kubernetes.io/service-account.name',
    means: 'The service account whose token the Secret contains.',
    ...ON_SECRET,
  },
  {
    key: 'kubernetes.io/service-account.uid',
    means: 'The service account whose token the Secret contains.',
    ...ON_SECRET,
  },

  {
    key: 'eks.amazonaws.com/role-arn',
    means: 'The IAM role whose credentials pods with this service account get on EKS.',
    ...ON_ACCOUNT,
    value: ROLE_ARN,
    mistaken: ['eks.amazonaws.com/iam-role-arn', 'eks.amazonaws.com/rolearn'],
  },
  {
    key: 'eks.amazonaws.com/audience',
    means: "The audience of the pods' tokens. Default: sts.amazonaws.com.",
    ...ON_ACCOUNT,
    needs: 'eks.amazonaws.com/role-arn',
  },
  {
    key: 'eks.amazonaws.com/sts-regional-endpoints',
    means: 'Whether pods use the security token service (STS) of their own region.',
    ...ON_ACCOUNT,
    value: BOOLEAN,
    needs: 'eks.amazonaws.com/role-arn',
  },
  {
    key: 'eks.amazonaws.com/token-expiration',
    means: "The lifetime of the pods' tokens in seconds. Default: 86400.",
    ...ON_ACCOUNT_OR_POD,
    value: { type: 'integer', least: 1 },
    needs: 'eks.amazonaws.com/role-arn',
  },
  { key: 'eks.amazonaws.com/skip-containers', means: 'Containers that do not get credentials.', ...POD },

  {
    key: 'iam.gke.io/gcp-service-account',
    means:
      'The Google service account that pods act as on GKE. Its IAM policy must allow impersonation by PROJECT.svc.id.goog[NAMESPACE/NAME].',
    ...ON_ACCOUNT,
    value: GOOGLE_ACCOUNT,
    mistaken: ['iam.gke.io/gcp-serviceaccount', 'iam.gke.io/service-account'],
  },
  {
    key: 'iam.gke.io/return-principal-id-as-email',
    means: "The metadata server returns the service account's principal instead of an email address.",
    ...ON_ACCOUNT,
    value: TRUE,
  },

  {
    key: 'azure.workload.identity/client-id',
    means: 'The Microsoft Entra application or managed identity that pods act as: its client ID, not its object ID.',
    ...ON_ACCOUNT,
    value: GUID,
  },
  {
    key: 'azure.workload.identity/tenant-id',
    means: "The tenant ID of the pods' Microsoft Entra identity, if it differs from the cluster's tenant.",
    ...ON_ACCOUNT,
    value: GUID,
  },
  {
    key: 'azure.workload.identity/service-account-token-expiration',
    means: 'The lifetime of tokens for Azure in seconds. The same annotation on a pod takes precedence.',
    ...ON_ACCOUNT_OR_POD,
    value: { type: 'integer', least: 3600, most: 86_400 },
  },
  {
    key: 'azure.workload.identity/use',
    means: 'Pods with this label get an Azure identity.',
    ...POD,
    value: TRUE,
    label: true,
  },
  {
    key: 'azure.workload.identity/skip-containers',
    means: 'Containers that do not get an Azure identity, separated by semicolons.',
    ...POD,
  },
  {
    key: 'azure.workload.identity/inject-proxy-sidecar',
    means: 'Whether a proxy sidecar for pod identities is added.',
    ...POD,
  },
  { key: 'azure.workload.identity/proxy-sidecar-port', means: 'The port of the proxy sidecar.', ...POD },

  {
    key: 'helm.sh/hook',
    means:
      'Helm applies the object as a hook at these events. It is not part of the release, and uninstall does not remove it.',
    ...ANYWHERE,
    value: {
      type: 'list',
      of: [...HELM_HOOKS, 'test', 'test-success'],
      separator: ',',
      gone: { 'test-failure': 'test', 'crd-install': '' },
    },
    mistaken: ['helm.sh/hooks'],
  },
  {
    key: 'helm.sh/hook-weight',
    means: 'The order of the hooks for one event, lowest first.',
    ...ANYWHERE,
    value: { type: 'integer' },
    needs: 'helm.sh/hook',
  },
  {
    key: 'helm.sh/hook-delete-policy',
    means: 'When Helm deletes the hook.',
    ...ANYWHERE,
    value: { type: 'list', of: ['before-hook-creation', 'hook-succeeded', 'hook-failed'], separator: ',' },
    needs: 'helm.sh/hook',
  },
  {
    key: 'helm.sh/resource-policy',
    means: 'Helm keeps the object when the release is uninstalled or the chart no longer contains it.',
    ...ANYWHERE,
    value: { type: 'choice', of: ['keep'] },
  },
  {
    key: 'meta.helm.sh/release-name',
    means: 'The Helm release that owns the object, or that should adopt it.',
    ...ANYWHERE,
    needs: 'meta.helm.sh/release-namespace',
  },
  {
    key: 'meta.helm.sh/release-namespace',
    means: 'The namespace of the Helm release.',
    ...ANYWHERE,
    needs: 'meta.helm.sh/release-name',
  },

  {
    key: 'argocd.argoproj.io/sync-wave',
    means: 'Argo CD applies lower waves first. Default: 0.',
    ...ANYWHERE,
    value: { type: 'integer' },
  },
  {
    key: 'argocd.argoproj.io/sync-options',
    means: 'How Argo CD applies the object.',
    ...ANYWHERE,
    value: {
      type: 'options',
      of: {
        Prune: ['false', 'confirm'],
        Delete: ['false', 'confirm'],
        Validate: ['false', 'true'],
        SkipDryRunOnMissingResource: ['true'],
        PruneLast: ['true'],
        Replace: ['true', 'false'],
        Force: ['true'],
        ServerSideApply: ['true', 'false'],
        ApplyOutOfSyncOnly: ['true'],
        ClientSideApplyMigration: ['true', 'false'],
      },
    },
    mistaken: ['argocd.argoproj.io/sync-option'],
  },
  {
    key: 'argocd.argoproj.io/compare-options',
    means: 'How Argo CD compares the object with the one in the cluster.',
    ...ANYWHERE,
    value: {
      type: 'options',
      of: { IgnoreExtraneous: [''], ServerSideDiff: ['true', 'false'], IncludeMutationWebhook: ['true'] },
    },
  },
  {
    key: 'argocd.argoproj.io/hook',
    means: 'Argo CD applies the object in these phases of a sync.',
    ...ANYWHERE,
    value: { type: 'list', of: ARGO_HOOKS, separator: ',', gone: HELM_TO_ARGO },
  },
  {
    key: 'argocd.argoproj.io/hook-delete-policy',
    means: 'When Argo CD deletes the hook.',
    ...ANYWHERE,
    value: {
      type: 'list',
      of: ['HookSucceeded', 'HookFailed', 'BeforeHookCreation'],
      separator: ',',
      gone: {
        'hook-succeeded': 'HookSucceeded',
        'hook-failed': 'HookFailed',
        'before-hook-creation': 'BeforeHookCreation',
      },
    },
  },

  {
    key: 'authorization.openshift.io/user-selector',
    means: 'OpenShift 3 only; replaced by RoleBindingRestriction.',
    ...ON_NAMESPACE,
  },
  {
    key: 'authorization.openshift.io/group-selector',
    means: 'OpenShift 3 only; replaced by RoleBindingRestriction.',
    ...ON_NAMESPACE,
  },
  {
    key: 'authorization.openshift.io/restrict-service-accounts',
    means: 'OpenShift 3 only; replaced by RoleBindingRestriction.',
    ...ON_NAMESPACE,
  },
  {
    key: 'serviceaccounts.openshift.io/oauth-redirecturi.',
    means:
      'A URL to which the OpenShift OAuth server can redirect users, with this service account as the client. Next to an oauth-redirectreference, it can be a part of a URL, such as a path.',
    ...ON_ACCOUNT,
  },
  {
    key: 'serviceaccounts.openshift.io/oauth-redirectreference.',
    means: 'A Route to whose address the OpenShift OAuth server can redirect users.',
    ...ON_ACCOUNT,
    value: { type: 'json', kind: 'OAuthRedirectReference' },
  },
]

const BY_KEY: ReadonlyMap<string, KnownAnnotation> = new Map(KNOWN_ANNOTATIONS.map(known => [known.key, known]))

const PREFIXES = KNOWN_ANNOTATIONS.filter(({ key }) => key.endsWith('.'))

export const findKnownAnnotation = (key: string): KnownAnnotation | undefined =>
  BY_KEY.get(key) ?? PREFIXES.find(({ key: start }) => key.startsWith(start) && key.length > start.length)

/** Whether service accounts are the only RBAC objects on which it has an effect. */
export const isOnlyForAccounts = ({ on }: KnownAnnotation): boolean => on.length === 1 && on[0] === 'ServiceAccount'

/** Maps a common wrong key to the intended annotation. */
export const MISTAKEN: ReadonlyMap<string, KnownAnnotation> = new Map(
  KNOWN_ANNOTATIONS.flatMap(known => (known.mistaken ?? []).map(key => [key, known] as const)),
)
