/** Generates small repositories, and changes of them. A failed property prints the apps, from which `createLayoutFiles` makes the files. */
import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { PEERS, RULES, SUBJECTS, SWITCHES } from './app-objects.ts'
import { createLayoutFiles, DEFAULT_DENIES, INSTALLERS, type InstalledApp, VALUES_PATHS } from './layout-files.ts'

const NAMES = ['web', 'minter', 'operator']
const NAMESPACES = ['shop', 'ops', 'default']

/** Every cluster has the first API. An add-on brings the second. */
const APIS = ['networking.k8s.io/v1', 'monitoring.coreos.com/v1']

const keyOf = <T extends object>(table: T) => fc.constantFrom(...(Object.keys(table) as (keyof T)[]))

/** One of `freq` values is undefined. */
const optional = <T>(value: fc.Arbitrary<T>, freq = 2) => fc.option(value, { nil: undefined, freq })

const FIELDS = {
  name: fc.constantFrom(...NAMES),
  namespace: fc.constantFrom(...NAMESPACES),
  installer: keyOf(INSTALLERS),
  clusterRole: optional(keyOf(RULES), 3),
  role: optional(keyOf(RULES), 5),
  roleNamespace: optional(fc.constantFrom(...NAMESPACES)),
  subject: fc.oneof(fc.constant('own account' as const), keyOf(SUBJECTS)),
  peer: keyOf(PEERS),
  api: optional(fc.constantFrom(...APIS)),
  enabled: fc.subarray([...SWITCHES]),
  flag: optional(fc.constantFrom(...SWITCHES)),
  furtherValues: optional(
    fc.record({ place: keyOf(VALUES_PATHS), key: fc.constantFrom(...SWITCHES), hasUnknownKey: fc.boolean() }),
    3,
  ),
  defaultDeny: optional(keyOf(DEFAULT_DENIES)),
  exception: optional(keyOf(PEERS)),
}

export const layouts: fc.Arbitrary<InstalledApp[]> = fc.uniqueArray(fc.record(FIELDS), {
  minLength: 1,
  maxLength: NAMES.length,
  selector: ({ name }) => name,
})

const changeOf = (...keys: (keyof InstalledApp)[]): fc.Arbitrary<Partial<InstalledApp>> =>
  fc.oneof(...keys.map(key => fc.record({ [key]: FIELDS[key] })))

const CHANGES = {
  rule: changeOf('clusterRole', 'role'),
  subject: changeOf('subject'),
  policy: changeOf('peer', 'api', 'defaultDeny', 'exception'),
  'default values': changeOf('enabled'),
  'further values file': changeOf('furtherValues'),
  "installer's flag": changeOf('flag'),
}

/** Two layouts whose first apps differ in one field. Each kind of change is equally frequent, also if it fits few layouts. */
export const layoutPairs: fc.Arbitrary<{ before: InstalledApp[]; after: InstalledApp[] }> = fc.oneof(
  ...Object.values(CHANGES).map(changes =>
    fc
      .tuple(layouts, changes)
      .map(([before, change]) => ({ before, after: before.map((app, i) => (i === 0 ? { ...app, ...change } : app)) }))
      .filter(({ before, after }) => !isDeepStrictEqual(createLayoutFiles(before), createLayoutFiles(after))),
  ),
)
