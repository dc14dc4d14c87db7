/** The words by which clouds grant access to the objects of a cluster. UPSTREAM.md has their sources. */

/** The IDs of Azure's roles RBAC Cluster Admin, RBAC Admin, RBAC Writer, RBAC Reader, Cluster Admin and Contributor. */
const AZURE_ROLE_ID =
  /\b(?:b1ff04bb-8a4e|3498e952-d568|a7ffa36f-339b|7f6c6a51-bcf8|0ab0b1a8-8aac|ed7f3fbd-7b88)-[\da-f-]{22}/

/** A permission of a custom role of GKE, such as container.secrets.get. With a parenthesis, it is a method in a program. */
const GKE_PERMISSION =
  /(?<![\w.$/-])container\.(?!clusters\.(?!impersonate)|operations\.)[a-z][A-Za-z]*s\.(?:get|getLogs|list|create|createToken|update|delete|exec|attach|portForward|proxy|evict|bind|escalate|approve|impersonate)(?![\w(.-])/

/** roles/container.clusterAdmin only manages clusters, and grants nothing in them. */
export const CLOUD_ROLE = new RegExp(
  [
    /\broles\/container\.(?:admin|developer|editor|viewer)\b/,
    /\bAzure Kubernetes Service (?:RBAC[\w ]*|(?:Cluster Admin|Cluster User|Contributor) Role)/,
    AZURE_ROLE_ID,
    GKE_PERMISSION,
    /\bcluster-access-policy\/\w*/,
  ]
    .map(({ source }) => source)
    .join('|'),
)

/** These only count next to a cluster of GKE. */
export const BASIC_ROLE = /^roles\/(?:owner|editor)$/

/** The arguments of Azure's provider and modules for the admins of AKS, and those of other modules for EKS. */
export const ADMIN_ARGUMENT =
  /\b(?:\w*admin_group_object_ids|access_entr(?:y_map|ies)|(?:aws_auth|map)_(?:roles|users)|enable_cluster_creator_admin_permissions)\b/

/** A role, or a setting or command of eksctl or az that grants one. */
export const CLOUD_GRANT = new RegExp(
  `${CLOUD_ROLE.source}|\\biamIdentityMappings\\b|\\bcreate iamidentitymapping\\b|\\baad-admin-group-object-ids\\b`,
)

export const GKE_CLUSTER = /\bresource\s+"?google_container_cluster\b|terraform-google-modules\/kubernetes-engine\b/

export const EKS_MODULE = /terraform-aws-modules\/(?:eks\/aws|terraform-aws-eks)\b/

const IN_TERRAFORM = new RegExp(
  [
    CLOUD_ROLE,
    ADMIN_ARGUMENT,
    GKE_CLUSTER,
    EKS_MODULE,
    /\bresource\s+"?aws_eks_(?:cluster|access_entry|access_policy_association)\b/,
    /\baws[-_]auth|\bsystem:masters\b|"roles\/(?:owner|editor)"/,
    // The role can come from a variable.
    /"(?:google_(?:project|folder|organization)_iam_(?:member|binding)|azurerm_role_assignment)"[^}]{0,400}?\brole(?:_definition_name)?\s*=\s*(?:[a-z]|"[^"\n]*\$\{)/,
  ]
    .map(({ source }) => source)
    .join('|'),
)

/** Whether a text of Terraform may give someone access to a cluster. */
export const mayGrantCloudAccess = (text: string): boolean => IN_TERRAFORM.test(text)

export const EKS_API_VERSION = 'eks.services.k8s.aws/v1alpha1'

/**
 * Finds an EKS cluster whose creator is an admin, although no argument says so. That is the default of the resource, and of the
 * module before version 20. Returns its offset.
 */
export function findImplicitCreator(text: string): number | undefined {
  const match = /^[ \t]*(?:resource\s+"aws_eks_cluster"|source\s*=\s*"terraform-aws-modules\/eks\/aws")/m.exec(text)
  if (!match || /cluster_creator_admin_permissions|\baccess_entries\b/.test(text)) return undefined
  const version = /^\s*version\s*=\s*"\D*(\d+)/m.exec(text.slice(match.index))?.[1]
  return match[0].includes('source') && Number(version) >= 20 ? undefined : match.index
}

/** Terraform's resource, the EKS module, and eksctl's file. */
const CLUSTER_DEFINITION =
  /^[ \t]*(?:resource[ \t]+"aws_eks_cluster"|source[ \t]*=[ \t]*"terraform-aws-modules\/eks\/aws"|apiVersion:[ \t]*["']?eksctl\.io\/)/gm

/** In this mode, EKS only reads access entries. */
const API_MODE = /^[^#\n]*?\bauthentication(?:_m|M)ode[ \t]*[:=][ \t]*["']?API\b/gm

const countMatches = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0

/** Whether each EKS cluster in these texts is written with the mode API. Returns undefined if they define none. */
export function hasOnlyApiMode(texts: readonly string[]): boolean | undefined {
  const definitions = texts.filter(text => text.includes('eks') && countMatches(text, CLUSTER_DEFINITION) > 0)
  if (definitions.length === 0) return undefined
  return definitions.every(text => countMatches(text, CLUSTER_DEFINITION) <= countMatches(text, API_MODE))
}

/** In a file with a grant, these say who gets it, or where. */
export const CLOUD_MEMBER = /\barn:aws[\w-]*:iam::\S*:(?:role|user)\/[\w+=,.@-]*|\btype\W+cluster\b/

/** The groups of kubelets, also on Windows and Fargate. */
const NODE_GROUPS = ['system:bootstrappers', 'system:nodes', 'system:node-proxier', 'eks:kube-proxy-windows']

export const areNodeGroups = (groups: readonly string[]): boolean =>
  groups.length > 0 && groups.every(name => NODE_GROUPS.includes(name))
