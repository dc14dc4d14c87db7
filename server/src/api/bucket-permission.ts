/** The names that the label-permission webhook uses. The defaults are those of the SD-EWAN operator of Akraino ICN. */
export interface BucketPermission {
  /** The annotation of Roles and ClusterRoles: "sdewan-bucket-type-permission". */
  annotation: string
  /** The label of the guarded objects: "sdewan-bucket-type". */
  label: string
  /** The API group of the guarded objects. */
  group: string
  /** The plural names of the guarded resources, as in the webhook configuration. */
  resources: readonly string[]
}

/** The default of `group`. */
export const SDEWAN_GROUP = 'batch.sdewan.akraino.org'
