import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { parseDocument, parseWholeDocument } from '../../../server/src/yaml/parse/parse-document.ts'
import { parseAroundSchemas } from '../../../server/src/yaml/parse/schemas.ts'
import { parsedLength } from '../../../server/src/yaml/parse/stream.ts'

const FIELDS = Array.from({ length: 100 }, (_, i) => `          field${i}: {type: string}\n`).join('')
const SCHEMA = `      openAPIV3Schema:\n        properties:\n${FIELDS}        type: object\n`
const version = (name: string) => `  - name: ${name}\n    schema:\n${SCHEMA}    served: true\n`
const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
spec:
  versions:
${version('v1')}${version('v2')}  scope: Cluster
`

const DEFERRED = {
  'two versions': DEFINITION,
  'CR LF': DEFINITION.replaceAll('\n', '\r\n'),
  'a List': `kind: List\nitems:\n- ${DEFINITION.replaceAll('\n', '\n  ')}`,
  v1beta1: `kind: CustomResourceDefinition\nspec:\n  validation:\n${SCHEMA}`,
  'a template that fills in a value': DEFINITION.replace('Cluster', '{{ .Values.scope }}'),
  'a condition around the definition': `{{- if .Values.crds }}\n${DEFINITION}{{- end }}\n`,
}

const PARSED_AT_ONCE = {
  'another kind': DEFINITION.replace('CustomResourceDefinition', 'Other'),
  'a string': `kind: CustomResourceDefinition\nnote: |\n${SCHEMA}`,
  'an alias of an anchor in the schema': `${DEFINITION.replace('type: object', 'type: &type object')}copy: *type\n`,
  'a condition that ends in the schema': `{{ if .a }}\n${DEFINITION.replace('type: object', 'type: a\n        {{ end }}')}`,
  'a syntax error after the schema': `${DEFINITION}[`,
}

describe('a large schema', () => {
  for (const [title, text] of Object.entries(DEFERRED))
    it(`is not parsed at once: ${title}`, () => assert.ok(parsedLength(text) < 500))

  for (const [title, text] of Object.entries(PARSED_AT_ONCE))
    it(`is parsed at once: ${title}`, () => assert.equal(parsedLength(text), text.length))

  for (const [title, text] of Object.entries({ ...DEFERRED, ...PARSED_AT_ONCE }))
    it(`has the same tree and lines as if it were parsed at once: ${title}`, () => {
      const options = { templates: true }
      const { textWithoutSchemas: _, ...document } = parseDocument(text, options)
      assert.deepEqual(document, parseWholeDocument(text, options))
    })

  it('is parsed once, when its entries are used', () => {
    const parsed: string[] = []
    const document = parseAroundSchemas(DEFINITION, text => {
      parsed.push(text)
      return parseWholeDocument(text)
    })
    assert.ok(!parsed.includes(DEFINITION))
    assert.match(JSON.stringify(document?.root), /field99/)
    assert.deepEqual(parsed.slice(1), [DEFINITION])
  })
})
