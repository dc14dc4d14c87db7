/** The files to try: those of the validation tables, and valid objects with changes. */
import { readFileSync } from 'node:fs'
import { parse, stringify } from 'yaml'
import type { Random } from '../../support/random.ts'
import { applyChange, type Change, formatChange, generateChanges, parseChange } from './changes.ts'

export interface Case {
  readonly name: string
  readonly text: string
  /** The file that was applied before. */
  readonly baseline?: string
  /** For a case with several changes, a case for each one. */
  readonly parts?: readonly Case[]
}

export type Operation = 'create' | 'update'

/** A valid object, and the changes to try for each operation. */
interface Example extends Partial<Record<Operation, readonly string[]>> {
  readonly object: { readonly kind: string }
}

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8')

const { examples, files }: { examples: Example[]; files: Record<string, string> } = parse(read('cases.yaml'))

/** kubectl reads YAML 1.1, in which more strings need quotes. */
const toYaml = (object: unknown): string => stringify(object, { version: '1.1', aliasDuplicateObjects: false })

/** The objects that exist have another name than the new ones, so one cluster serves both operations. */
const toStored = (object: unknown): unknown => applyChange(object, { path: ['metadata', 'name'], value: 'stored' })

/** What has to be applied before the updates. */
export const storedObjects = examples.map(({ object }) => toYaml(toStored(object))).join('---\n')

function buildCase(example: Example, operation: Operation, changes: readonly Change[]): Case {
  const object = operation === 'update' ? toStored(example.object) : example.object
  return {
    name: `${operation} ${example.object.kind} ${changes.map(formatChange).join(' and ') || 'unchanged'}`,
    text: toYaml(changes.reduce(applyChange, object)),
    ...(operation === 'update' && { baseline: toYaml(object) }),
    ...(changes.length > 1 && { parts: changes.map(change => buildCase(example, operation, [change])) }),
  }
}

export const listWrittenChanges = (operation: Operation): Case[] =>
  examples.flatMap(example => [
    buildCase(example, operation, []),
    ...(example[operation] ?? []).map(text => buildCase(example, operation, text.split(' and ').map(parseChange))),
  ])

export const generateCases = (operation: Operation, perKind: number, random: Random): Case[] =>
  examples.flatMap(example =>
    Array.from({ length: perKind }, () => buildCase(example, operation, generateChanges(example.object, random))),
  )

export const listWrittenFiles = (): Case[] => [
  ...Object.entries(files).map(([name, text]) => ({ name, text })),
  ...['csi-driver', 'network-policy', 'rbac'].flatMap(readTable),
]

/** Only the inputs are used. The expected answers of a table are for one version, and here the server gives them. */
function readTable(folder: string): Case[] {
  const { items }: { items: { title: string; operation: Operation; yaml: string }[] } = JSON.parse(
    read(`../../cases/${folder}/validation.json`),
  )
  return items
    .filter(({ operation }) => operation === 'create')
    .map(({ title, yaml }) => ({ name: `${folder}: ${title}`, text: yaml }))
}
