import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { schemasByKind } from '../../../server/src/analyzers/schemas.ts'
import { formatFieldDocs } from '../../../server/src/analyzers/shared/schema-docs.ts'
import { ADMIN_KINDS } from '../../../server/src/cluster/network-policy-kinds.ts'
import { asServed, check } from '../../../server/src/index.ts'
import { formatMinor, type Minor, minorOfVersion, NEWEST, OLDEST } from '../../../server/src/kubernetes/version.ts'
import { isFieldInVersion, type Schema } from '../../../server/src/objects/schema-terms.ts'
import { sampleOf } from '../../support/amount.ts'

type Json = Record<string, unknown>
type Path = readonly (string | number)[]

/** Returns a minimal value for a schema. */
function exampleOf({ type: [type], items, properties, 'x-values': values = {}, format }: Schema): unknown {
  if (type === 'array') return items ? [exampleOf(items)] : []
  if (type === 'object') return properties ? {} : { key: 'value' }
  if (type === 'boolean') return true
  if (type === 'integer') return 600
  return format ? '2024-01-31T12:00:00Z' : (Object.keys(values)[0] ?? 'a')
}

/** Every field of a schema, with its path in an object: lists have one item. */
function* fieldsOf(
  { items, properties = {}, readOnly }: Schema,
  path: Path = [],
): Generator<{ path: Path; field: Schema }> {
  if (items) yield* fieldsOf(readOnly ? { ...items, readOnly } : items, [...path, 0])
  for (const [name, own] of Object.entries(properties)) {
    const field = readOnly ? { ...own, readOnly } : own
    yield { path: [...path, name], field }
    yield* fieldsOf(field, [...path, name])
  }
}

/** The object with only this field and those around it. */
const objectWith = (path: Path, value: unknown): unknown =>
  path.reduceRight((inner, step) => (step === 0 ? [inner] : { [step]: inner }), value)

/** What the API server requires of an object, so that it stores the field. */
const REQUIRED: Readonly<Record<string, Json>> = {
  NetworkPolicy: { spec: { ingress: [{ ports: [{ port: 1 }] }], egress: [{ ports: [{ port: 1 }] }] } },
  ClusterNetworkPolicy: { spec: { tier: 'Admin', priority: 1, subject: { namespaces: {} } } },
  AdminNetworkPolicy: { spec: { priority: 1, subject: { namespaces: {} } } },
  BaselineAdminNetworkPolicy: { metadata: { name: 'default' }, spec: { subject: { namespaces: {} } } },
  CSIDriver: { spec: { tokenRequests: [{ audience: 'a' }] } },
  Role: { rules: [{ apiGroups: ['a'], resources: ['a'], verbs: ['a'] }] },
  ClusterRole: { rules: [{ apiGroups: ['a'], resources: ['a'], verbs: ['a'] }] },
  RoleBinding: { roleRef: { kind: 'Role', name: 'a' }, subjects: [{ kind: 'User', name: 'a' }] },
  ClusterRoleBinding: { roleRef: { kind: 'ClusterRole', name: 'a' }, subjects: [{ kind: 'User', name: 'a' }] },
  ServiceAccount: {},
}

/** The other schemas are named after their kind. */
const KINDS_BY_SCHEMA: Readonly<Record<string, string>> = { CiliumPolicy: 'CiliumNetworkPolicy' }

const CLUSTER_SCOPED = ['CSIDriver', 'ClusterRole', 'ClusterRoleBinding', ...ADMIN_KINDS.kinds]

const isObject = (value: unknown): value is Json => typeof value === 'object' && value !== null

function merged(base: unknown, more: unknown): unknown {
  if (Array.isArray(base) && Array.isArray(more)) return more.map((item, i) => merged(base[i], item))
  if (!isObject(base) || !isObject(more) || Array.isArray(more)) return more
  return { ...base, ...Object.fromEntries(Object.entries(more).map(([key, value]) => [key, merged(base[key], value)])) }
}

const formatPath = (path: Path) => path.join('.').replaceAll('.0', '[0]')

for (const [kind, schemas] of Object.entries(schemasByKind)) {
  for (const [name, schema] of Object.entries(schemas)) {
    if (name === 'GuardedObject' || [...fieldsOf(schema)].length === 0) continue
    const header = {
      apiVersion: /^\S+/.exec(schema.properties?.apiVersion?.description ?? '')?.[0]?.replace(/\.$/, ''),
      kind: KINDS_BY_SCHEMA[name] ?? name,
    }
    const problemsOf = (path: Path, value: unknown, version: Minor) =>
      check([{ uri: 'file:///a.yaml', text: JSON.stringify({ ...header, ...(objectWith(path, value) as Json) }) }], {
        kubernetesVersion: formatMinor(version),
      }).filter(({ apiServer }) => apiServer?.path === formatPath(path))

    describe(`fields of ${name} (${kind})`, () => {
      for (const { path, field } of sampleOf([...fieldsOf(schema)])) {
        if (path.length === 1 && (path[0] === 'apiVersion' || path[0] === 'kind')) continue
        it(formatPath(path), () => {
          const { 'x-since': since = formatMinor(OLDEST), 'x-until': until = formatMinor(NEWEST + 1) } = field
          const [first, end] = [Math.max(minorOfVersion(since), OLDEST), minorOfVersion(until)]
          for (const version of new Set([OLDEST, first - 1, first, end - 1, end, NEWEST])) {
            if (version < OLDEST || version > NEWEST) continue
            const types = problemsOf(path, exampleOf(field), version).map(({ apiServer }) => apiServer?.type)
            const isKnown = isFieldInVersion(version, field)
            assert.equal(types.includes('UnknownField'), !isKnown, `unknown in ${formatMinor(version)}: ${!isKnown}`)
            assert.ok(!types.includes('Decode'), `accepted in ${formatMinor(version)}`)
          }
          const last = Math.min(end - 1, NEWEST)
          const own = merged(
            { ...header, metadata: { name: 'a' }, ...REQUIRED[name] },
            objectWith(path, exampleOf(field)),
          )
          const [served] = asServed(JSON.stringify(own), {
            kubernetesVersion: formatMinor(last),
            ...(field['x-gate'] && { featureGates: { [field['x-gate']]: true } }),
          })
          const stored = path.reduce<unknown>(
            (inner, step) => (isObject(inner) ? inner[step] : undefined),
            served?.object,
          )
          const isDropped =
            field.readOnly === true || (path.join('.') === 'metadata.namespace' && CLUSTER_SCOPED.includes(name))
          // Some of the values are invalid, such as the name "a" of a finalizer.
          if (served) assert.equal(stored === undefined, isDropped, 'served')
          assert.ok(formatFieldDocs(String(path.at(-1)), field).length > 20, 'documented')
        })
      }
    })
  }
}
