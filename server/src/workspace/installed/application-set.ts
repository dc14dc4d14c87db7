/** Expands ApplicationSets as Argo CD 3.1 does (applicationset/generators and applicationset/utils). */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
import { type Gap, IN_ALL_NAMESPACES, scopeOfDestination } from '../../cluster/gap.ts'
import { matchesGlob } from '../../helm/functions/pattern.ts'
import { attemptWithBudget, failRendering, RenderError, spendCharacters, spendSteps } from '../../helm/model/failure.ts'
import { mergeValueLayers, nodeToHelmValue, readYamlValues } from '../../helm/model/read-values.ts'
import { NOWHERE } from '../../helm/model/trace.ts'
import { createDict, createStringList, type Dict, isDict, isList, type Value } from '../../helm/model/value.ts'
import { executeTemplate } from '../../helm/template/execute.ts'
import { parseTemplate } from '../../helm/template/parse.ts'
import { createScalarNode } from '../../objects/changed-tree.ts'
import { createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { createReader, readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { replaceScalars } from '../../yaml/edit/replace-scalars.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Node } from '../../yaml/tree.ts'
import { nodeToValue } from '../../yaml/value.ts'
import { joinPath, toFolderPrefix } from '../files/paths.ts'
import { type Application, formatDeployerTitle, type ReadContext, toGapApplication } from './application.ts'
import { readArgoApplication } from './argo.ts'
import { inputsOfDataFiles, listNamedPaths } from './named-paths.ts'
import { literalPathPart } from './repository.ts'
import {
  CLUSTER_KEYS,
  describeCluster,
  findGeneratedDestination,
  mergeByCluster,
  readClusterSelector,
} from './selected-clusters.ts'
import { APPLICATION_SET_FUNCTIONS, normalizeName } from './set-functions.ts'
import { isHarmlessPatch } from './template-patch.ts'

interface ApplicationSetContext extends ReadContext {
  object: KubernetesObject
  isGo: boolean
  /** Collects the assumptions that generators make. */
  assumptions: Set<string>
}

/**
 * Expands an ApplicationSet into its Applications. A generator that cannot be computed from the files becomes a gap.
 */
export function readApplicationSet(object: KubernetesObject, reading: ReadContext): Application[] {
  const spec = readSpec(object)
  const applicationSet = { object, isGo: spec.bool('goTemplate') === true, assumptions: new Set<string>(), ...reading }
  return spec.items('generators').flatMap(({ node }, index): Application | Application[] => {
    const applicationsOrError = attemptWithBudget(reading.budget, () => {
      if (!isHarmlessPatch(spec.text('templatePatch'))) failRendering('templatePatch is not supported')
      return generateParameters(node, applicationSet).flatMap(parameters => {
        const application = fillInTemplate(parameters, applicationSet)
        const destination = findGeneratedDestination(parameters, structAt(spec, 'template', 'spec'))
        return readArgoApplication(application, reading).map(generated => ({ ...generated, ...destination }))
      })
    })
    if (applicationsOrError instanceof RenderError) return toGeneratorGap(applicationSet, index, applicationsOrError)
    return applicationsOrError.map(application => ({ ...application, assumptions: [...applicationSet.assumptions] }))
  })
}

/**
 * Creates a placeholder application for the generator at `index`, which failed, to record that its objects are unknown.
 */
function toGeneratorGap(
  { object, budget, project }: ApplicationSetContext,
  index: number,
  error: RenderError,
): Application {
  const title = formatDeployerTitle(object)
  const cause =
    budget.steps < 0 ? `too many to follow: more than ${formatCount(INPUT_LIMITS.chart.steps)} steps` : error.message
  const namespace = structAt(readSpec(object), 'template', 'spec', 'destination').text('namespace')
  const gap: Gap = {
    id: `objects ${title} ${cause}`,
    title: `the objects of ${title}`,
    message: cause,
    at: ['spec', 'generators'],
    cause: { type: 'unsupported', hasUnknownApplications: true },
    scope: scopeOfDestination(namespace, IN_ALL_NAMESPACES),
    ...(error.kind === 'limit' && { isOverLimit: true }),
    inputs: [
      { name: '', node: nodeAt(object.root, ['spec']) },
      ...inputsOfDataFiles(object, object.memo(listNamedPaths), project),
    ],
  }
  return toGapApplication({ object, title: `${title} ${index}`, cluster: '' }, gap)
}

/** Renders the ApplicationSet's template into an Application, for one set of parameters. */
function fillInTemplate(parameters: Dict, applicationSet: ApplicationSetContext) {
  const { object } = applicationSet
  const renderedTexts: string[] = []
  spendSteps(INPUT_LIMITS.chart.steps / INPUT_LIMITS.applications / 2)
  const template = nodeAt(object.root, ['spec', 'template']) ?? failRendering('it has no template')
  const value = substituteParameters(template, parameters, applicationSet, renderedTexts)
  const replaceChild = (mapping: Node | undefined, oldValue: Node | undefined, value: Node) =>
    mapping?.type === 'mapping'
      ? { ...mapping, entries: mapping.entries.map(entry => (entry.value === oldValue ? { ...entry, value } : entry)) }
      : failRendering('it has no template')
  const spec = nodeAt(object.root, ['spec'])
  const renderedObject = createKubernetesObject({
    ...object,
    root: replaceChild(object.root, spec, replaceChild(spec, template, value)),
  })
  const specTemplate = structAt(readSpec(renderedObject), 'template')
  const name = structAt(specTemplate, 'metadata').text('name')
  return {
    object: renderedObject,
    name,
    spec: structAt(specTemplate, 'spec'),
    inputs: [object, JSON.stringify(renderedTexts)],
  }
}

/**
 * Substitutes parameters in a node of the template. Argo CD renders each string as a separate template. The rendered
 * strings are appended to `texts`, which serves as a cache key.
 */
function substituteParameters(
  node: Node,
  parameters: Dict,
  applicationSet: ApplicationSetContext,
  texts: string[] = [],
): Node {
  const { isGo: isGoTemplate } = applicationSet
  const flatParameters = new Map(isGoTemplate ? [] : flattenParameters(parameters, ''))
  return replaceScalars(node, scalar => {
    spendSteps(10)
    if (!scalar.text.includes('{{')) return scalar
    const text = isGoTemplate
      ? runGoTemplate(scalar.text, parameters)
      : scalar.text.replace(/\{\{([^{}]*)\}\}/g, (placeholder, name: string) => {
          spendCharacters(flatParameters.get(name.trim())?.length ?? 0)
          return flatParameters.get(name.trim()) ?? placeholder
        })
    // An assumption means that the "clusters" generator made up a cluster, whose real metadata is unknown.
    if (applicationSet.assumptions.size > 0 && /<no value>|\{\{ *metadata\./.test(text))
      failRendering('it needs a label or an annotation of a cluster')
    texts.push(text)
    return createScalarNode(text, scalar)
  })
}

function runGoTemplate(text: string, parameters: Dict): string {
  spendSteps(text.length)
  const { body, error } = parseTemplate(text)
  if (error) failRendering(error.message)
  return executeTemplate({ body, source: NOWHERE }, parameters, {
    find: () => undefined,
    functions: APPLICATION_SET_FUNCTIONS,
    depth: 0,
  }).text
}

/** Flattens nested parameters into dotted names such as "cluster.name", which templates use without "goTemplate". */
function flattenParameters(value: Value, name: string): [string, string][] {
  spendSteps(1)
  if (!isDict(value) && !isList(value)) return [[name, String(value ?? '')]]
  return [...value.entries()].flatMap(([key, item]) =>
    flattenParameters(item.value, name === '' ? `${key}` : `${name}.${key}`),
  )
}

/** Runs a generator, and returns one set of parameters per Application. */
function generateParameters(node: Node, applicationSet: ApplicationSetContext): Dict[] {
  const generator = createReader(node, [])
  const keys = (nodeToHelmValue(node, () => NOWHERE) as Dict | null)?.keys?.() ?? []
  const [kind = 'empty'] = [...keys].filter(key => key !== 'selector')
  const settings = structAt(generator, kind)
  if (!['list', 'git', 'matrix', 'merge', 'clusters'].includes(kind))
    failRendering(`the generator "${kind}" cannot be computed from these files`)
  const template = nodeAt(node, [kind, 'template', 'spec'])
  if (generator.given('selector') || settings.given('elementsYaml') || !isBlank(nodeToValue(template)))
    failRendering('a selector, template or elementsYaml of a generator is not supported')
  if (kind === 'git') return generateFromGit(settings, applicationSet)
  if (kind === 'clusters') return [generateCluster(settings, applicationSet)]
  if (kind === 'merge') return mergeGenerators(settings, applicationSet)
  if (kind === 'list')
    return settings.items('elements').flatMap(element => filterDicts(nodeToHelmValue(element.node, () => NOWHERE)))
  return generateMatrix(settings, applicationSet)
}

/**
 * Whether a generator's template only has empty texts, lists and mappings. Argo CD fills these from the set's own template
 * (mergo.Merge in applicationset/controllers/template). But "plugin: {}" selects a plugin.
 */
function isBlank(value: unknown): boolean {
  if (value === undefined || value === null || value === '') return true
  if (Array.isArray(value)) return value.length === 0
  if (typeof value !== 'object') return false
  return Object.entries(value).every(([key, child]) => (key === 'plugin' ? child === null : isBlank(child)))
}

/** Runs the "matrix" generator, which returns every combination of the parameters of two generators. */
function generateMatrix(matrix: StructReader, applicationSet: ApplicationSetContext): Dict[] {
  const [first, second] = matrix.items('generators')
  if (!first || !second) failRendering('a matrix needs two generators')
  // The second generator can use the parameters of the first.
  return generateParameters(first.node, applicationSet).flatMap(firstParameters => {
    const skipsSubstitution = createReader(second.node, []).given('list') && !applicationSet.isGo
    const secondParameterSets = generateParameters(
      skipsSubstitution ? second.node : substituteParameters(second.node, firstParameters, applicationSet),
      applicationSet,
    )
    spendSteps(100 * secondParameterSets.length)
    return secondParameterSets.map(parameters => mergeValueLayers(parameters, firstParameters))
  })
}

/** Runs the "clusters" generator. The real clusters are registered in Argo CD rather than in files, so one stands for all that it selects. */
function generateCluster(clusters: StructReader, set: ApplicationSetContext): Dict {
  set.assumptions.add('one cluster for each selector of the generator "clusters"')
  return withGeneratorValues(describeCluster(structAt(clusters, 'selector'), set.object), clusters, set)
}

/**
 * Runs the "merge" generator. Parameter sets from later generators override the first generator's sets with the same
 * values for mergeKeys.
 */
function mergeGenerators(merge: StructReader, set: ApplicationSetContext): Dict[] {
  const [base = [], ...overrides] = merge.items('generators').map(({ node }) => generateParameters(node, set))
  const mergeKeys = merge.texts('mergeKeys')
  const keyOf = (parameters: Dict) => {
    const flat = new Map(flattenParameters(parameters, ''))
    return JSON.stringify(mergeKeys.map(key => flat.get(key)))
  }
  const byKey = Map.groupBy(overrides.flat(), keyOf)
  return base.flatMap(parameters =>
    mergeKeys.every(key => CLUSTER_KEYS.includes(key)) && readClusterSelector(parameters)
      ? mergeByCluster(parameters, overrides.flat())
      : (byKey.get(keyOf(parameters)) ?? []).reduce(
          (merged, override) => mergeValueLayers(merged, override),
          parameters,
        ),
  )
}

const filterDicts = (value: Value): Dict[] => (isList(value) ? value.map(item => item.value) : [value]).filter(isDict)

/**
 * Runs the "git" generator, which returns parameters for each matching folder, or for each object in the matching
 * files.
 */
function generateFromGit(git: StructReader, set: ApplicationSetContext): Dict[] {
  const isFiles = git.items('files').length > 0
  const { root, paths } = findGitPaths(git, isFiles, set)
  return paths.flatMap(path => {
    const file = isFiles ? set.project.fileAt(joinPath(root, path)) : undefined
    if (file?.unreadReason !== undefined) failRendering(`${path} is not read`)
    // A folder, an empty file and a file with only comments give one object without fields.
    const documents = [...readYamlValues(file?.text() ?? '', NOWHERE)].filter(value => value !== null)
    const contents = documents.length === 0 ? [new Map()] : documents.flatMap(filterDicts)
    return contents.map(content =>
      withGeneratorValues(mergeValueLayers(content, describePath(path, isFiles, git, set)), git, set),
    )
  })
}

/**
 * The folders or files that the patterns of a Git generator match. The paths are sorted, and relative to the root of
 * the repository.
 */
function findGitPaths(
  git: StructReader,
  matchesFiles: boolean,
  { object, repository, project }: ApplicationSetContext,
) {
  const items = git.structs(matchesFiles ? 'files' : 'directories')
  const toGlob = (item: StructReader) => joinPath('', item.text('path'))
  const includeGlobs = items.filter(item => !item.bool('exclude')).map(toGlob)
  const excludeGlobs = items.filter(item => item.bool('exclude')).map(toGlob)
  const root =
    repository.rootOf(object, git.text('repoURL'), includeGlobs[0] ?? '') ??
    failRendering('its generator reads a repository that is not in these files')

  const candidates = [...new Set(includeGlobs.map(glob => joinPath(root, literalPathPart(glob))))]
  // The loop also visits the children that it appends, so it lists all descendants.
  for (const path of candidates) for (const child of repository.list(path) ?? []) candidates.push(child)
  spendSteps(candidates.length)

  // For files, "*" also matches "/", as in "git ls-files". Hidden folders never match.
  const matchesAny = (globs: readonly string[], path: string) =>
    globs.some(glob => matchesGlob(matchesFiles ? glob.replace(/\*\*\/|\*+/g, '**') : glob.replace(/\*+/g, '*'), path))
  const paths = [...new Set(candidates)]
    .filter(path => (matchesFiles ? project.has(path) : repository.list(path)))
    .map(path => path.slice(toFolderPrefix(root).length))
    .filter(path => matchesFiles || !/(?:^|\/)\./.test(path))
    .filter(path => matchesAny(includeGlobs, path) && !matchesAny(excludeGlobs, path))
  if (paths.length === 0) failRendering(`${includeGlobs[0] ?? 'its path'} is not in these files`)
  return { root, paths: paths.sort() }
}

/** The parameters that Argo CD derives from a path, such as "path.basename". */
function describePath(path: string, isFile: boolean, git: StructReader, { isGo }: ApplicationSetContext): Dict {
  const segments = path.split('/')
  const filename = isFile ? segments.pop() : undefined
  const basename = segments.at(-1) ?? '.'
  const names = {
    basename,
    basenameNormalized: normalizeName(basename),
    ...(filename !== undefined && { filename, filenameNormalized: normalizeName(filename) }),
  }
  const folder = segments.join('/') || '.'
  const pathParameters = isGo
    ? createDict({ path: createDict({ ...names, path: folder, segments: createStringList(segments) }) })
    : createDict({
        path: folder,
        ...Object.fromEntries(Object.entries(names).map(([key, name]) => [`path.${key}`, name])),
        ...Object.fromEntries(segments.map((name, i) => [`path[${i}]`, name])),
      })
  const prefix = git.text('pathParamPrefix')
  return prefix === '' ? pathParameters : createDict({ [prefix]: pathParameters })
}

/** Adds the "values" of a generator, which are templates over its other parameters. */
function withGeneratorValues(parameters: Dict, generator: StructReader, set: ApplicationSetContext): Dict {
  const values = Array.from(generator.textMap('values'), ([key, text]) => {
    const filled = substituteParameters(createScalarNode(text), parameters, set)
    return [key, filled.type === 'scalar' ? filled.text : ''] as const
  })
  return values.length > 0
    ? mergeValueLayers(parameters, createDict({ values: createDict(Object.fromEntries(values)) }))
    : parameters
}
