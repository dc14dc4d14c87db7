import { type BucketPermission, SDEWAN_GROUP } from '../../../../api/bucket-permission.ts'

/** The names that a label-permission webhook uses, and the resources that it is called for. */
export interface BucketNames extends BucketPermission {
  /** The resources of the group for which the webhook is never called. */
  unguarded: readonly string[]
}

/**
 * The names of the SD-EWAN operator of Akraino ICN (icn-sdwan, platform/crd-ctrlr). Its webhook configuration lists the
 * singular "sdewanapplication", which does not exist, so the webhook is never called for sdewanapplications.
 */
export const SDEWAN: BucketNames = {
  annotation: 'sdewan-bucket-type-permission',
  label: 'sdewan-bucket-type',
  group: SDEWAN_GROUP,
  resources: [
    'mwan3policies',
    'mwan3rules',
    'firewallzones',
    'firewallforwardings',
    'firewallrules',
    'firewallsnats',
    'firewalldnats',
    'networkfirewallrules',
    'cnfnats',
    'cnfroutes',
    'cnfrouterules',
    'cnfservices',
    'cnflocalservices',
    'cnfhubsites',
    'cnfstatuses',
    'ipsecproposals',
    'ipsechosts',
    'ipsecsites',
  ],
  unguarded: ['sdewanapplications'],
}

/** The configured names; for each one that is not set, the default of SD-EWAN. */
export function resolveBucketNames(settings: Partial<BucketPermission> | undefined): BucketNames {
  if (!settings) return SDEWAN
  const { annotation, label, group, resources } = settings
  const names = {
    annotation: nameIn(annotation) ?? SDEWAN.annotation,
    label: nameIn(label) ?? SDEWAN.label,
    group: nameIn(group) ?? SDEWAN.group,
    resources: Array.isArray(resources) ? resources.flatMap(resource => nameIn(resource) ?? []) : SDEWAN.resources,
  }
  const unguarded = names.group === SDEWAN.group ? SDEWAN.unguarded : []
  return { ...names, unguarded: unguarded.filter(resource => !names.resources.includes(resource)) }
}

/** Callers without type checks may pass anything. */
const nameIn = (given: unknown): string | undefined => (typeof given === 'string' && given !== '' ? given : undefined)

/** Returns all resources of the webhook's API group, guarded or not. */
export const bucketResources = ({ resources, unguarded }: BucketNames): readonly string[] => [
  ...resources,
  ...unguarded,
]

/** The resource of a kind or a singular, ignoring case: "Mwan3Policy", "cnfstatus". */
export function suggestPlural(word: string, { resources, unguarded }: BucketNames): string | undefined {
  const singular = word.toLowerCase()
  const plurals = [`${singular}s`, `${singular}es`, singular.replace(/y$/, 'ies')]
  return [...resources, ...unguarded].find(resource => resource !== singular && plurals.includes(resource))
}
