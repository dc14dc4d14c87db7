/** The table of all functions that templates can call, and the methods of Helm's built-in objects. */

import { compareSemanticVersions, parseSemanticVersion, satisfiesConstraint } from '../../kubernetes/helm-constraint.ts'
import { failRendering, spendCharacters } from '../model/failure.ts'
import { toSprigString } from '../model/format.ts'
import { toYaml } from '../model/to-yaml.ts'
import { createTraced } from '../model/trace.ts'
import {
  createStringList,
  createStruct,
  type Dict,
  goTypeOf,
  helmValueAt,
  int64,
  isBytes,
  spendEntries,
} from '../model/value.ts'
import { COLLECTION_FUNCTIONS } from './collections.ts'
import { DURATION_FUNCTIONS } from './durations.ts'
import { ENCODING_FUNCTIONS, encodeBase64 } from './encodings.ts'
import { NUMBER_FUNCTIONS } from './numbers.ts'
import { matchesGlob } from './pattern.ts'
import { PATTERN_FUNCTIONS } from './patterns.ts'
import { defineFunction, type Functions, type TemplateFunction } from './signature.ts'
import { baseName, STRING_FUNCTIONS } from './strings.ts'
import { TOML_FUNCTIONS } from './toml.ts'
import { URL_FUNCTIONS } from './urls.ts'

const versionOf = (text: string) => parseSemanticVersion(text) ?? failRendering('the text is not a semantic version')

function semver(text: string): Dict {
  const { numbers, prerelease, metadata } = versionOf(text)
  const [Major = null, Minor = null, Patch = null] = numbers.map(number => int64(BigInt(number)))
  const normalized = numbers.join('.') + (prerelease && `-${prerelease}`) + (metadata && `+${metadata}`)
  const texts = { Prerelease: prerelease, Metadata: metadata, Original: text, String: normalized }
  return createStruct('*semver.Version', { Major, Minor, Patch, ...texts })
}

function semverCompare(constraint: string, text: string): boolean {
  const version = versionOf(text)
  // Each comparison in the constraint reads the whole pre-release.
  spendCharacters(constraint.length * version.prerelease.length)
  return satisfiesConstraint(version, constraint) ?? failRendering('the text is not a version constraint')
}

const ALL: Functions = {
  ...STRING_FUNCTIONS,
  ...PATTERN_FUNCTIONS,
  ...COLLECTION_FUNCTIONS,
  ...NUMBER_FUNCTIONS,
  ...ENCODING_FUNCTIONS,
  ...URL_FUNCTIONS,
  ...TOML_FUNCTIONS,
  ...DURATION_FUNCTIONS,
  // Helm has no value that is a function.
  call: defineFunction('aa*', value => failRendering(`call cannot run a value of type ${goTypeOf(value)}`)),
  semver: defineFunction('s', semver),
  semverCompare: defineFunction('ss', semverCompare),
}

/** These also have a form such as mustAppend. In a template, an error and a panic have the same effect. */
const WITH_MUST =
  'append push prepend first last rest initial reverse slice chunk compact uniq without has merge mergeOverwrite deepCopy toYaml toJson toPrettyJson toRawJson toDate dateModify regexMatch regexFind regexFindAll regexSplit regexReplaceAll regexReplaceAllLiteral'

export const FUNCTIONS: ReadonlyMap<string, TemplateFunction | undefined> = new Map([
  ...Object.entries(ALL),
  ...WITH_MUST.split(' ').map(name => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, ALL[name]] as const),
])

/** Reads a string from a map and charges the budget for it. `invokeFunction` only charges for direct arguments. */
function textAt(dict: Dict, key: string): string {
  const text = toSprigString(helmValueAt(dict, [key]) ?? '')
  spendCharacters(16 + key.length + text.length)
  return text
}

function linesOf(files: Dict, path: string): string[] {
  const text = textAt(files, path)
  return text ? text.replace(/\n$/, '').split('\n') : []
}

function copyEntries(dict: Dict): Dict {
  spendEntries(dict)
  return new Map(dict)
}

const printFiles = (encode: (text: string) => string) =>
  defineFunction('d', files =>
    toYaml(new Map([...files.keys()].map(path => [baseName(path), { value: encode(textAt(files, path)) }]))),
  )

const VALUES_METHODS: Functions = {
  AsMap: defineFunction('d', copyEntries),
  YAML: defineFunction('d', values => `${toYaml(values).text}\n`),
}

/** The methods by Go type name. The first argument is the receiver. */
const METHODS: Readonly<Record<string, Functions>> = {
  'engine.files': {
    Get: defineFunction('ds', (files, path) => {
      const content = helmValueAt(files, [path])
      return isBytes(content) ? createTraced(content.read(), content.source) : ''
    }),
    GetBytes: defineFunction('ds', (files, path) => helmValueAt(files, [path]) ?? ''),
    Glob: defineFunction('ds', (files, glob) =>
      Object.assign(new Map([...files].filter(([path]) => matchesGlob(glob, path))), { type: files.type }),
    ),
    Lines: defineFunction('ds', (files, path) => createStringList(linesOf(files, path))),
    AsConfig: printFiles(text => text),
    AsSecrets: printFiles(encodeBase64),
  },
  'common.Values': VALUES_METHODS,
  'map[string]interface {}': VALUES_METHODS,
  'common.VersionSet': {
    Has: defineFunction('ls', (versions, wanted) => {
      versions.asked?.push(wanted)
      return versions.some(({ value }) => value === wanted)
    }),
  },
  'common.KubeVersion': {
    GitVersion: defineFunction('d', version => textAt(version, 'Version')),
    String: defineFunction('d', version => textAt(version, 'Version')),
  },
  '*semver.Version': {
    Compare: defineFunction('dd', (a, b) =>
      BigInt(compareSemanticVersions(versionOf(textAt(a, 'String')), versionOf(textAt(b, 'String')))),
    ),
  },
}

export function findTemplateMethod(type: string, name: string): TemplateFunction | undefined {
  const methods = METHODS[type]
  return methods && Object.hasOwn(methods, name) ? methods[name] : undefined
}
