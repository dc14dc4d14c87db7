/**
 * Compiles the kinds' schemas into plain functions with ajv, so that no editor or browser compiles anything at run
 * time.
 */
import { mkdirSync, writeFileSync } from 'node:fs'
import { _, Ajv } from 'ajv'
import standaloneCode from 'ajv/dist/standalone/index.js'
import { schemasByKind } from '../server/src/analyzers/schemas.ts'
import { NEWEST, OLDEST } from '../server/src/kubernetes/version.ts'
import { isFieldInVersion, type Schema } from '../server/src/objects/schema-terms.ts'

const folder = new URL('../server/src/generated/', import.meta.url)

/** Go's time.RFC3339, as metav1.Time parses it. */
const RFC3339 =
  /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:[.,]\d+)?(?:Z|[+-](?:[01]\d|2[0-3]):[0-5]\d)$/

const ajv = new Ajv({
  allErrors: true,
  allowUnionTypes: true,
  formats: { 'date-time': RFC3339 },
  inlineRefs: false,
  messages: false,
  code: { source: true, esm: true, lines: true },
})
/** Reports each field that not every version has, with its versions. `findStructureProblems` knows the version. */
ajv.addKeyword({
  keyword: 'versions',
  error: { message: '', params: ({ schemaCode }) => _`${schemaCode}` },
  code: context => context.fail(),
})

/** Parts of several schemas with equal fields are compiled once, whatever their descriptions say. */
const shared = new Map<string, string>()

function compiled(schema: Schema): object {
  const { type, minimum, maximum, format, items, properties, additionalProperties: others } = schema
  const part = {
    type,
    minimum,
    maximum,
    format,
    items: items && compiled(items),
    properties:
      properties && Object.fromEntries(Object.entries(properties).map(([key, field]) => [key, compiled(field)])),
    additionalProperties: others && compiled(others),
    ...(others === false && { additionalProperties: false }),
  }
  const { 'x-since': since, 'x-until': until } = schema
  const versions =
    isFieldInVersion(OLDEST, schema) && isFieldInVersion(NEWEST, schema)
      ? {}
      : { versions: { 'x-since': since, 'x-until': until } }
  const text = JSON.stringify(part)
  if (!items && !properties && !others) return { ...JSON.parse(text), ...versions }
  const name = shared.get(text) ?? `part${shared.size}`
  if (!shared.has(text)) ajv.addSchema(JSON.parse(text), name)
  shared.set(text, name)
  return { $ref: name, ...versions }
}

const names = Object.values(schemasByKind).flatMap(schemas =>
  Object.entries(schemas).map(([name, schema]) => {
    ajv.addSchema(compiled(schema), name)
    return name
  }),
)

/** ajv joins the errors of two parts with concat, which copies thousands of errors for each further one. */
const CONCAT = /vErrors\.concat\((\w+)\.errors\)/g
const APPEND = `
function append(errors, more) {
  for (const error of more) errors.push(error)
  return errors
}
`
const code = standaloneCode(ajv, Object.fromEntries(names.map(name => [name, name])))

mkdirSync(folder, { recursive: true })
writeFileSync(new URL('validators.js', folder), code.replaceAll(CONCAT, 'append(vErrors, $1.errors)') + APPEND)
writeFileSync(
  new URL('validators.d.ts', folder),
  `import type { ValidateFunction } from 'ajv'\n${names
    .map(name => `export declare const ${name}: ValidateFunction\n`)
    .join('')}`,
)
