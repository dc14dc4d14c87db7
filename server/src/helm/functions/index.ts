/** All functions of templates, and the methods of Helm's objects. */
import { compareVersions, parseVersion, satisfies } from '../../kubernetes/helm-constraint.ts'
import { fail, spendCharacters } from '../failure.ts'
import { toText } from '../format.ts'
import { matchesGlob } from '../pattern.ts'
import { toYaml } from '../to-yaml.ts'
import { traced } from '../trace.ts'
import { type Dict, int64, isBytes, spendEntries, stringsOf, structOf, valueAt } from '../value.ts'
import { COLLECTION_FUNCTIONS } from './collections.ts'
import { ENCODING_FUNCTIONS, encodeBase64 } from './encodings.ts'
import { NUMBER_FUNCTIONS } from './numbers.ts'
import { PATTERN_FUNCTIONS } from './patterns.ts'
import { define, type Functions, type TemplateFunction } from './signature.ts'
import { baseName, STRING_FUNCTIONS } from './strings.ts'
import { URL_FUNCTIONS } from './urls.ts'

const versionOf = (text: string) => parseVersion(text) ?? fail(`"${text}" is not a semantic version`)

function semver(text: string): Dict {
  const { numbers, prerelease, metadata } = versionOf(text)
  const [Major = null, Minor = null, Patch = null] = numbers.map(number => int64(BigInt(number)))
  const normalized = numbers.join('.') + (prerelease && `-${prerelease}`) + (metadata && `+${metadata}`)
  const texts = { Prerelease: prerelease, Metadata: metadata, Original: text, String: normalized }
  return structOf('*semver.Version', { Major, Minor, Patch, ...texts })
}

function semverCompare(constraint: string, text: string): boolean {
  const version = versionOf(text)
  // Each comparison in the constraint reads the whole pre-release.
  spendCharacters(constraint.length * version.prerelease.length)
  return satisfies(version, constraint) ?? fail(`"${constraint}" is not a version constraint`)
}

const ALL: Functions = {
  ...STRING_FUNCTIONS,
  ...PATTERN_FUNCTIONS,
  ...COLLECTION_FUNCTIONS,
  ...NUMBER_FUNCTIONS,
  ...ENCODING_FUNCTIONS,
  ...URL_FUNCTIONS,
  semver: define('s', semver),
  semverCompare: define('ss', semverCompare),
}

/** These also have a form such as mustAppend. In a template, an error and a panic have the same effect. */
const WITH_MUST =
  'append push prepend first last rest initial reverse slice compact uniq without has merge mergeOverwrite deepCopy toYaml toJson toPrettyJson toRawJson toDate dateModify regexMatch regexFind regexFindAll regexSplit regexReplaceAll regexReplaceAllLiteral'

export const FUNCTIONS: ReadonlyMap<string, TemplateFunction | undefined> = new Map([
  ...Object.entries(ALL),
  ...WITH_MUST.split(' ').map(name => [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, ALL[name]] as const),
])

/** A call is only charged for the strings among its arguments, not for those in a map. */
function textAt(dict: Dict, key: string): string {
  const text = toText(valueAt(dict, [key]) ?? '')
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
  define('d', files =>
    toYaml(new Map([...files.keys()].map(path => [baseName(path), { value: encode(textAt(files, path)) }]))),
  )

const VALUES_METHODS: Functions = {
  AsMap: define('d', copyEntries),
  YAML: define('d', values => `${toYaml(values).text}\n`),
}

/** By Go's type. The first argument is the receiver. */
const METHODS: Readonly<Record<string, Functions>> = {
  'engine.files': {
    Get: define('ds', (files, path) => {
      const content = valueAt(files, [path])
      return isBytes(content) ? traced(content.read(), content.source) : ''
    }),
    GetBytes: define('ds', (files, path) => valueAt(files, [path]) ?? ''),
    Glob: define('ds', (files, glob) =>
      Object.assign(new Map([...files].filter(([path]) => matchesGlob(glob, path))), { type: files.type }),
    ),
    Lines: define('ds', (files, path) => stringsOf(linesOf(files, path))),
    AsConfig: printFiles(text => text),
    AsSecrets: printFiles(encodeBase64),
  },
  'common.Values': VALUES_METHODS,
  'map[string]interface {}': VALUES_METHODS,
  'common.VersionSet': {
    Has: define('ls', (versions, wanted) => {
      versions.asked?.push(wanted)
      return versions.some(({ value }) => value === wanted)
    }),
  },
  'common.KubeVersion': {
    GitVersion: define('d', version => textAt(version, 'Version')),
    String: define('d', version => textAt(version, 'Version')),
  },
  '*semver.Version': {
    Compare: define('dd', (a, b) =>
      BigInt(compareVersions(versionOf(textAt(a, 'String')), versionOf(textAt(b, 'String')))),
    ),
  },
}

export function methodOf(type: string, name: string): TemplateFunction | undefined {
  const methods = METHODS[type]
  return methods && Object.hasOwn(methods, name) ? methods[name] : undefined
}
