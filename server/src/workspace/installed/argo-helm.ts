/** Reads the release name, namespace and values of an Argo CD Application that installs a chart. */

import type { GapInput } from '../../cluster/gap.ts'
import type { ValuesLayer } from '../../helm/model/types.ts'
import { createReader, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { readInlineValues } from '../charts/inline-values.ts'
import { joinPath, resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { fieldInputs, inputsOfValues, releaseInput, versionInput } from '../targets/gap-inputs.ts'
import type { Context } from './application.ts'
import {
  type ArgoApplication,
  findOverrideFiles,
  listSources,
  readDestinationNamespace,
  readOverride,
} from './argo-spec.ts'
import { readArgoRepository } from './git-source.ts'
import { inputsOfDataFiles, listMatchingFiles, listPathsOfSource } from './named-paths.ts'

/**
 * Reads the release settings of a Helm source. As in Argo CD, parameters override inline values, which override values
 * files. `unknown` lists the paths of values that could not be read, and `inputs` are cache dependencies.
 */
export function readRelease(source: StructReader, folder: string, application: ArgoApplication, context: Context) {
  const { object, name, inputs } = application
  const helm = structAt(source, 'helm')
  const files = helm
    .texts('valueFiles')
    .map(valuesFilePath => substituteBuildEnvironment(valuesFilePath, application))
    .flatMap(valuesFilePath => findValuesFile(valuesFilePath, { source, folder }, application, context))
  const unknownFiles = files.filter(file => 'candidates' in file)
  const candidates = unknownFiles.flatMap(({ candidates }) => candidates)
  const key = helm.given('valuesObject') ? 'valuesObject' : 'values'
  const path = [...helm.path, key]
  const inlineValues =
    key === 'values' ? parseDocument(helm.text(key)).root : nodeAt(object.root, path.slice(object.path.length))
  const overrides = findOverrideFiles(folder, name, context)
  const parameterSource = overrides.flatMap(file => readOverride(file).helm ?? []).at(-1) ?? helm
  const values: ValuesLayer[] = [
    ...files.flatMap(file => ('candidates' in file ? [] : { file })),
    ...(inlineValues ? [readInlineValues(object, path, inlineValues, context.project)] : []),
    ...parameterSource.structs('parameters').map(parameter => toSetArgument(parameter, application)),
  ]
  const fileParameters = helm.items('fileParameters').map(({ node }) => createReader(node, []).text('path'))
  return {
    inlineValues: { object, path: [...source.path, 'helm', inlineValues ? key : 'valuesObject'] },
    title: `Application ${name}`,
    name: helm.text('releaseName') || name,
    namespace: helm.text('namespace') || readDestinationNamespace(application) || 'default',
    values,
    skipCrds: helm.bool('skipCrds'),
    unknown: [...unknownFiles.map(({ writtenPath }) => writtenPath), ...fileParameters].map(title => ({ title })),
    unknownInputs: inputsOfValues(candidates.map(file => ({ file }))),
    inputs: [...inputs, ...overrides, ...candidates],
  }
}

/** The variables of Argo CD's build environment that the Application determines. */
const BUILD_VARIABLES: ReadonlyMap<string, (application: ArgoApplication) => string | undefined> = new Map([
  ['ARGOCD_APP_NAME', ({ name }) => name],
  ['ARGOCD_APP_NAMESPACE', readDestinationNamespace],
  ['ARGOCD_APP_PROJECT_NAME', ({ spec }) => spec.optionalText('project')],
  ['ARGOCD_APP_SOURCE_TARGET_REVISION', ({ spec }) => structAt(spec, 'source').optionalText('targetRevision')],
])

const BUILD_VARIABLE = /\$\$|\$\{((?:ARGOCD|KUBE)_\w+)\}|\$((?:ARGOCD|KUBE)_\w+)/g

/** Replaces the build variables, and "$$" with "$". One that is not in the files, such as the commit, becomes `unknown`, or else stays. */
export function substituteBuildEnvironment(text: string, application: ArgoApplication, unknown?: string): string {
  return text.replace(BUILD_VARIABLE, (written, inBraces, bare) =>
    written === '$$' ? '$' : (BUILD_VARIABLES.get(inBraces ?? bare)?.(application) ?? unknown ?? written),
  )
}

/** An item of "valueFiles" that names no file. A glob or a variable in it may stand for any of the `candidates`. */
interface UnknownValuesFile {
  writtenPath: string
  candidates: readonly SourceFile[]
}

/**
 * Resolves an item of "valueFiles", which is relative to the chart, the repository root ("/values.yaml") or another
 * source ("$values/shop.yaml"). Returns nothing for a missing file if ignoreMissingValueFiles applies.
 */
function findValuesFile(
  writtenPath: string,
  { source, folder }: { source: StructReader; folder: string },
  { object, spec }: ArgoApplication,
  { project, repository }: Context,
): (SourceFile | UnknownValuesFile)[] {
  const [, ref, path = writtenPath] = /^(?:\$([^/]*))?\/(.*)/.exec(writtenPath) ?? []
  const referencedSource =
    ref === undefined ? source : listSources(spec).find(candidate => candidate.text('ref') === ref)
  const repositoryRoot =
    referencedSource &&
    (repository.rootOf(
      object,
      referencedSource.text('repoURL'),
      referencedSource.text('path') || resolvePath(path, '..'),
    ) ??
      project.downloads.folderOf(referencedSource.given('chart') ? undefined : readArgoRepository(referencedSource)))
  const baseFolder = path === writtenPath || referencedSource?.given('chart') ? folder : repositoryRoot
  const file = baseFolder === undefined ? undefined : project.fileAt(joinPath(baseFolder, path))
  if (file) return [file]
  // A URL, a glob or a variable can stand for a file that exists.
  const canBeIgnored = baseFolder !== undefined && !/:\/\/|[*?[$]/.test(path) && !hasPlaceholder(path)
  if (canBeIgnored && structAt(source, 'helm').bool('ignoreMissingValueFiles')) return []
  const isPattern = baseFolder !== undefined && (/[*?[{$]/.test(path) || hasPlaceholder(path))
  return [{ writtenPath, candidates: isPattern ? listMatchingFiles(baseFolder, path, project) : [] }]
}

/**
 * Lists the settings of an Argo CD source that could not be read, which a diff compares in place of its objects. They
 * include values files, which can change while the Application stays the same.
 */
export function inputsOfSource(source: StructReader, application: ArgoApplication, context: Context): GapInput[] {
  const { name, namespace, values, unknown, unknownInputs } = readRelease(source, NO_FOLDER, application, context)
  const path = source.path.slice(application.object.path.length)
  return [
    versionInput(source.text('targetRevision')),
    ...['repoURL', 'chart', 'path'].map(key => ({ name: key, text: source.text(key) })),
    ...fieldInputs(application.object, path, ['kustomize', 'directory', 'plugin']),
    releaseInput(namespace, name),
    { name: 'valueFiles', text: unknown.map(({ title }) => title).join() },
    ...unknownInputs,
    ...inputsOfValues(values),
    ...(source.given('plugin')
      ? inputsOfDataFiles(application.object, listPathsOfSource(source), context.project)
      : []),
  ]
}

/** A sentinel folder that contains no files. */
const NO_FOLDER = '\0'

/** Converts a Helm parameter to a --set argument. Argo CD escapes commas in the value, unless it is a list. */
function toSetArgument(parameter: StructReader, application: ArgoApplication): ValuesLayer {
  const value = substituteBuildEnvironment(parameter.text('value'), application, PLACEHOLDER)
  const escaped = value.startsWith('{') && value.endsWith('}') ? value : value.replace(/(?<!\\),/g, '\\,')
  return { set: `${parameter.text('name')}=${escaped}`, isString: parameter.bool('forceString') === true }
}
