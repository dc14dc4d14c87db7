/** Reads Terraform: one plan for each root module and named tfvars file. No state, provider or remote module is read. */

import type { HclParser } from '../../api/hcl.ts'
import { GKE_CLUSTER, hasOnlyApiMode } from '../../base/cloud-grants.ts'
import { fileNameOfPath, isTerraformFile, isTerraformVariablesFile } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { needsHclParser } from '../../base/terraform-resources.ts'
import { attemptWithBudget, RenderError } from '../../helm/model/failure.ts'
import type { ChartFile } from '../../helm/model/types.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { type Answers, areAnswersCurrent, Lookup } from '../lookup.ts'
import type { InstalledManifest, InstallerFiles, InstallPlan, Unknown } from '../plan.ts'
import { findMentionedCharts, toUnreadRelease } from '../unread-releases.ts'
import { listTerraformCommands } from './apply-commands.ts'
import type { CloudFacts } from './cloud/cloud-access.ts'
import { readCloudBlocks } from './cloud/cloud-access.ts'
import { listDeclarationsOf } from './declared-resources.ts'
import { readTerraformManifest } from './manifests.ts'
import { findModules, findOwningModule, listReachedModules, type Module, type Modules } from './modules.ts'
import { findScriptVariables, listScriptPaths, type OutsideVariable } from './outside-variables.ts'
import { canReadSettings, isPassiveManifest } from './passive-inputs.ts'
import { collectReads, type ModuleCall, type Run, recordReads } from './references.ts'
import { readTerraformRelease } from './releases.ts'
import { readRemoteModule } from './remote-modules.ts'
import { findRootResources, isRelease, type ResourceInstance } from './resources.ts'
import { findSyntaxError } from './syntax-errors.ts'
import { findTerragruntInputs } from './terragrunt.ts'
import { type Environment, listTerraformEnvironments, readRootArgument } from './variables-files.ts'

interface Root {
  module: Module
  modules: Modules
  environments: readonly Environment[]
  outsideVariables: readonly OutsideVariable[]
  /** The file that it is named after. */
  file: ChartFile
  /** The files of all modules that it reaches. */
  files: readonly ChartFile[]
  cloudFacts: CloudFacts
}

/** What one alias of the providers installs. */
type Contents = Pick<InstallPlan, 'releases' | 'manifests' | 'declarations' | 'unread' | 'cloudGrants'> & {
  alias: string
  /** True if `alias` is the name of an EKS cluster, and not of a provider. */
  isOfCloud?: boolean
}

function describeUnread(file: ChartFile, cause: Pick<Unknown, 'why' | 'message'>): Unknown {
  return { title: file.path, origin: { file, start: 0, end: 0 }, ...cause, text: file.text(), affectsAllObjects: true }
}

/** The files that only a passive manifest reads go into `passivePaths`, and not into the run. */
function readManifest(resource: ResourceInstance, passivePaths: Set<string>): InstalledManifest[] {
  const { result, paths } = collectReads(resource.run, () => readTerraformManifest(resource))
  if (result && paths.size > 0 && isPassiveManifest(result)) for (const path of paths) passivePaths.add(path)
  else recordReads(resource.run, paths)
  return result ? [result] : []
}

function evaluateRoot(
  { module, modules, outsideVariables, cloudFacts }: Root,
  environment: Environment,
  access: Pick<Run, 'lookup' | 'parser' | 'readPaths'>,
  passivePaths: Set<string>,
): Contents[] {
  const run: Run = {
    ...access,
    modules,
    rootFolder: module.folder,
    filesByText: new Map(),
    origins: new WeakMap(),
    decide: undefined,
    forks: 0,
  }
  const readArgument = (name: string) => readRootArgument(name, environment, outsideVariables, call)
  const call: ModuleCall = { run, module, address: '', path: '.', readArgument, cache: new Map() }
  const { resources, unreadFiles, missingModules } = findRootResources(call)
  const unread: Unknown[] = [...unreadFiles].map(file => ({
    ...describeUnread(file, { why: 'not-evaluated' }),
    ...findSyntaxError(file, run.parser),
  }))
  unread.push(...missingModules)
  const ofCloud = resources.filter(({ type }) => type === 'cloud')
  const byAlias = Map.groupBy(
    resources.filter(({ type }) => type !== 'cloud'),
    ({ alias }) => alias,
  )
  const contents = [...(byAlias.size > 0 ? byAlias : [['', []] as const])].map(([alias, ofAlias]) => ({
    alias,
    releases: [
      ...ofAlias.filter(isRelease).map(readTerraformRelease),
      ...ofAlias.filter(({ type }) => type === 'module').flatMap(readRemoteModule),
    ],
    manifests: ofAlias
      .filter(resource => !isRelease(resource) && resource.type !== 'module' && resource.presence !== false)
      .flatMap(resource => readManifest(resource, passivePaths)),
    declarations: ofAlias.filter(({ type }) => type !== 'module').flatMap(listDeclarationsOf),
    unread,
  }))
  return ofCloud.length > 0 ? withCloudAccess(contents, ofCloud, cloudFacts) : contents
}

/** The identities of a module's only cluster go with what its default providers install. Each of several clusters is an installation. */
function withCloudAccess(
  contents: readonly Contents[],
  resources: readonly ResourceInstance[],
  cloudFacts: CloudFacts,
): Contents[] {
  const declarations = resources
    .filter(
      ({
        block: {
          labels: [type = ''],
        },
      }) => type.startsWith('aws_eks_access_'),
    )
    .flatMap(listDeclarationsOf)
  const clusters = readCloudBlocks(resources, cloudFacts)
  const [only] = contents.length === 1 ? contents : []
  const merged = clusters.map(({ cluster, manifests, cloudGrants }): Contents => {
    const base = (cluster === '' && only) ||
      contents.find(({ alias }) => alias === cluster) || { alias: cluster, isOfCloud: true, releases: [], unread: [] }
    return {
      ...base,
      manifests: [...(base.manifests ?? []), ...manifests],
      declarations: [...(base.declarations ?? []), ...declarations],
      cloudGrants,
    }
  })
  return [...contents.filter(({ alias }) => !merged.some(each => each.alias === alias)), ...merged]
}

/** Terraform's standard structure has reusable modules in modules/. One that nothing calls may not be applied at all. */
const isReusable = ({ module, modules }: Root): boolean =>
  /(?:^|\/)modules\//.test(module.folder) && !modules.isCalled(module)

const nameModule = ({ folder }: Module): string => folder.replace(/.*(?=\bmodules\/)/, '')

function listCircumstances(root: Root, { name, callers }: Environment, alias: string): string[] {
  return [
    ...(isReusable(root) ? [`the use of ${nameModule(root.module)} as a root module`] : []),
    ...(alias === '' ? [] : [`the cluster of the provider alias ${alias}`]),
    ...new Set(
      callers.map(({ path }) => `the command in ${fileNameOfPath(path)} that passes the variables of ${name}`),
    ),
  ]
}

function readEnvironment(
  root: Root,
  environment: Environment,
  lookup: Lookup,
  parser: HclParser | undefined,
): InstallPlan[] {
  const { file, module, modules } = root
  const isPublished = modules.isCalled(module)
  const files = [...root.files, ...environment.files]
  const readPaths = new Set(listScriptPaths(environment.callers))
  const budget = { steps: INPUT_LIMITS.terraform.steps / root.environments.length }
  const passivePaths = new Set<string>()
  const result =
    parser &&
    attemptWithBudget(budget, () => evaluateRoot(root, environment, { lookup, parser, readPaths }, passivePaths))
  const cause = result
    ? ({ why: 'over-limit', message: 'the module is too large to evaluate' } as const)
    : ({ why: 'not-evaluated', message: 'the option hclParser is missing' } as const)
  const failure = (): Contents => ({ alias: '', releases: [], unread: files.map(each => describeUnread(each, cause)) })
  const activePaths = new Set([...files.map(({ path }) => path), ...readPaths])
  const inputs = [...new Set([...activePaths, ...passivePaths])]
  const isSure =
    Array.isArray(result) &&
    !result.some(({ unread, manifests }) => unread.length > 0 || manifests?.some(canReadSettings))
  return (!result || result instanceof RenderError ? [failure()] : result).map(({ alias, isOfCloud, ...contents }) => {
    const unreadText = contents.unread
      .filter(({ affectsAllObjects }) => affectsAllObjects)
      .map(({ text }) => text)
      .join()
    const mentioned = unreadText === '' ? [] : findMentionedCharts(unreadText, lookup.matchCharts(PLACEHOLDER))
    const releases = [...contents.releases, ...mentioned.map(folder => toUnreadRelease(folder, file, contents.unread))]
    const alternatives = alias === '' ? file.path : `${file.path}@${alias}`
    const name = environment.name === '' ? alternatives : `${alternatives}@${environment.name}`
    return {
      name,
      alternatives,
      tool: 'Terraform',
      replacesDefaults: true,
      isPublished,
      assumptions: isReusable(root) ? [`${nameModule(module)} is applied with the defaults of its variables`] : [],
      circumstances: listCircumstances(root, environment, isOfCloud ? '' : alias),
      file,
      inputs,
      passiveInputs: isSure ? inputs.filter(path => !activePaths.has(path)) : [],
      ...contents,
      releases,
    }
  })
}

const cache = new WeakMap<ChartFile, { inputs: readonly unknown[]; answers: Answers; plans: InstallPlan[] }>()

/** The reader runs after each keystroke. It returns the same objects until a file that it looked for changes. */
function readRootOnce(root: Root, files: InstallerFiles): InstallPlan[] {
  const otherFiles = new Set([...root.environments, ...root.outsideVariables].flatMap(source => source.files))
  // A missing file is a new object in each run.
  const versions = Array.from(otherFiles, file => (file.unreadReason ? file.text() : file))
  const uses = root.environments.flatMap(({ name, callers }) => [name, ...callers.map(({ path }) => path)])
  const inputs = [files.hclParser, ...Object.values(root.cloudFacts), ...uses, ...root.files, ...versions]
  const known = cache.get(root.file)
  const isSame = known?.inputs.length === inputs.length && known.inputs.every((input, i) => input === inputs[i])
  if (isSame && areAnswersCurrent(known.answers, files)) return known.plans
  const lookup = new Lookup(files)
  const plans = root.environments.flatMap(environment => readEnvironment(root, environment, lookup, files.hclParser))
  cache.set(root.file, { inputs, answers: lookup.answers, plans })
  return plans
}

/** A file outside of all modules can be for any root. If some paths have the name of the root's folder, only these count. */
function selectSharedFiles({ folder }: Module, files: readonly ChartFile[]): readonly ChartFile[] {
  const namesakes = files.filter(({ path }) => path.split(/[/.]/).includes(fileNameOfPath(folder)))
  return namesakes.length > 0 ? namesakes : files
}

export function* readTerraform(files: InstallerFiles): Iterable<InstallPlan> {
  const modules = findModules(files)
  const roots = modules.roots.filter(({ folder }) => !files.isForTest?.(`${folder}/`))
  if (roots.length === 0) return
  // For tfvars files, test/ is the name of an environment.
  const variablesFiles = Map.groupBy(
    files.files.filter(
      ({ path }) => isTerraformVariablesFile(path) && !files.isForTest?.(path.replace(/\btest\//g, '')),
    ),
    file => findOwningModule(file, modules),
  )
  const usedFiles = files.files.filter(({ path }) => !files.isForTest?.(path))
  const finders = [findScriptVariables(usedFiles, files.root), findTerragruntInputs(usedFiles, files)]
  const allCommands = listTerraformCommands(usedFiles, files)
  const texts = usedFiles.filter(({ path }) => isTerraformFile(path)).map(file => file.text())
  const cloudFacts = {
    hasGke: texts.some(text => GKE_CLUSTER.test(text)),
    hasOnlyApiMode: hasOnlyApiMode(texts) === true,
  }
  for (const module of roots) {
    const candidates = [
      ...(variablesFiles.get(module) ?? []),
      ...selectSharedFiles(module, variablesFiles.get(undefined) ?? []),
    ]
    const outsideVariables = finders.flatMap(find => find(module))
    const commands = allCommands.filter(command => command.canBeFor(module))
    const environments = files.hclParser
      ? listTerraformEnvironments(module, candidates, { commands, outsideVariables }, files.hclParser)
      : [{ name: '', files: [], callers: [] }]
    const reachedFiles = listReachedModules(module, modules).flatMap(reached => reached.files)
    const file =
      module.files.find(({ path }) => fileNameOfPath(path) === 'main.tf') ??
      module.files.find(needsHclParser) ??
      module.files[0]
    if (file)
      yield* readRootOnce(
        { module, modules, environments, outsideVariables, file, files: reachedFiles, cloudFacts },
        files,
      )
  }
}
