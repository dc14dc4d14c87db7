/** Explains SD-EWAN's terms at the start of each rule's page, because readers arrive there directly from a diagnostic. */
export const SDEWAN_BACKGROUND =
  'The SD-EWAN operator has an admission webhook that restricts writes to its custom resources, the "guarded" resources. An object\'s "bucket" is the value of its label sdewan-bucket-type. A role\'s permission annotation, sdewan-bucket-type-permission, lists the buckets that the role\'s users can write for each resource, as in {"mwan3rules": ["app-intent"]}.'
