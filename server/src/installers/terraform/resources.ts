/** Lists the instances of the resources in a root module, and in the local modules that it calls. */

import { mayGrantCloudAccess } from '../../base/cloud-grants.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isReadResourceType, mayPassChart, needsHclParser } from '../../base/terraform-resources.ts'
import type { ChartFile, Origin } from '../../helm/model/types.ts'
import type { Unknown } from '../plan.ts'
import { blankCommentLines } from '../unevaluated-text.ts'
import { createInstance, type FileScope, formatInstanceKey, listInstances } from './blocks.ts'
import type { Block, Expression } from './hcl/syntax.ts'
import { createUnknown, deriveUnknown, type UnknownValue } from './hcl/values.ts'
import type { Module } from './modules.ts'
import { isOverrideFile, listLocalSources, type PlacedBlock, parseTerraformFile } from './modules.ts'
import { callModule, createFileScope, listOverrides, type ModuleCall, type Run, readLocalSource } from './references.ts'

/** Whether an instance exists, or the value that decides it. */
type Presence = boolean | UnknownValue

export interface ResourceInstance {
  /** "module" for the call of a remote module, and "cloud" for a block that may give someone access to a cluster. */
  type: string
  /** "module.web.kubernetes_role.reader[0]" */
  address: string
  block: Block
  origin: Origin
  scope: FileScope
  run: Run
  presence: Presence
  /** The alias of its provider in the root module, or "". Each can be another cluster. */
  alias: string
}

/** What a module inherits from its callers. */
interface Inherited {
  presence: Presence
  /** The alias in the root module for each provider name, such as "helm" or "helm.east". */
  aliases: ReadonlyMap<string, string>
  folders: readonly string[]
}

interface RootResources {
  resources: ResourceInstance[]
  /** The files that can have resources or calls, and that are invalid, JSON or overrides. */
  unreadFiles: Set<ChartFile>
  /** The calls of local modules that the files lack, as when only a root's folder is passed. */
  missingModules: Unknown[]
}

function combinePresence(outer: Presence, inner: Presence): Presence {
  if (outer === false || inner === false) return false
  if (outer === true || inner === true) return outer === true ? inner : outer
  return deriveUnknown('&&', [outer, inner])
}

/** A block without instances is listed once, so that the chart of a disabled release is known. */
function listPossibleInstances({ block, file }: PlacedBlock, call: ModuleCall, outer: Presence) {
  const scope = createFileScope(call, file)
  const overrides = listOverrides(call, block.type, ...block.labels).map(override => override.text())
  // An override can change any argument, also `count`.
  const instances = overrides.length > 0 ? deriveUnknown('an override file', overrides) : listInstances(block, scope)
  if (Array.isArray(instances) && instances.length > 0)
    return instances.map(instance => ({ ...instance, presence: outer }))
  const key = Array.isArray(instances) ? createUnknown('each.key') : instances
  const instance = createInstance(block, scope, isAtMostOne(block) ? 0 : key, key)
  return [{ ...instance, presence: combinePresence(outer, Array.isArray(instances) ? false : instances) }]
}

/** Recognizes count = CONDITION ? 1 : 0. */
function isAtMostOne({ attributes }: Block): boolean {
  const count = attributes.get('count')?.value
  const isZeroOrOne = (branch: Expression) => branch.type === 'literal' && Number(branch.value) <= 1
  return count?.type === 'conditional' && isZeroOrOne(count.ifTrue) && isZeroOrOne(count.ifFalse)
}

/** Returns "helm.east" for that reference, or for the string of Terraform 0.11. */
function nameProvider(reference: Expression | undefined): string {
  if (reference?.type === 'index') return `${nameProvider(reference.collection)}.${nameProvider(reference.key)}`
  if (reference?.type === 'variable') return reference.name
  return reference?.type === 'literal' ? String(reference.value) : ''
}

const findAlias = (provider: string, aliases: Inherited['aliases']): string =>
  aliases.get(provider) ?? provider.split('.')[1] ?? ''

function passAliases({ attributes }: Block, { aliases }: Inherited): Inherited['aliases'] {
  const providers = attributes.get('providers')?.value
  if (providers?.type !== 'object') return aliases
  return new Map(providers.entries.map(([key, value]) => [nameProvider(key), findAlias(nameProvider(value), aliases)]))
}

export const isRelease = ({ type }: ResourceInstance): boolean => type === 'helm_release' || type === 'helm_template'

/** Returns undefined for a block that installs nothing. The data source helm_template counts if its manifests are used. */
function findType({ block, file }: PlacedBlock, { module }: ModuleCall): string | undefined {
  const [type = '', name] = block.labels
  if (block.type === 'resource') return isReadResourceType(type) ? type : undefined
  const isRemote = block.type === 'module' && readLocalSource(block) === undefined
  if (isRemote && mayPassChart(file.text().slice(block.start, block.end))) return 'module'
  if (block.type !== 'data' || type !== 'helm_template') return undefined
  const uses = module.files.flatMap(each => blankCommentLines(each.text()).split(`data.${type}.${name}`).slice(1))
  return uses.some(rest => !/^(?:[\w-]|\.(?:crds|notes))/.test(rest)) ? type : undefined
}

const CLOUD_RESOURCE =
  /^(?:aws_eks_(?:cluster|access_entry|access_policy_association)|google_(?:project|folder|organization)_iam_(?:member|binding|custom_role)|azurerm_(?:role_assignment|kubernetes_cluster))$/

/** The words of a grant can be in another file of the module, or in the arguments of its caller. */
function mayGrantAccess({ block, file }: PlacedBlock, { module }: ModuleCall): boolean {
  const [type = ''] = block.labels
  if (block.type === 'module') return readLocalSource(block) === undefined && mentionsCloudAccess(module)
  if (block.type !== 'resource') return block.type === 'data' && type === 'google_iam_policy'
  return (
    CLOUD_RESOURCE.test(type) ||
    (type.startsWith('kubernetes_config_map') && file.text().slice(block.start, block.end).includes('aws-auth'))
  )
}

const mentionsCloudAccess = memoizeByObject(({ files }: Module) => files.some(file => mayGrantCloudAccess(file.text())))

function listResourceInstances(
  type: string,
  placed: PlacedBlock,
  call: ModuleCall,
  inherited: Inherited,
): ResourceInstance[] {
  const { block, file } = placed
  const defaultProvider = type === 'module' ? 'helm' : type.replace(/_.*/, '')
  const provider = nameProvider(block.attributes.get('provider')?.value) || defaultProvider
  const alias = type === 'cloud' ? '' : findAlias(provider, passAliases(block, inherited))
  const origin = { file, start: block.start, end: block.end }
  return listPossibleInstances(placed, call, inherited.presence).map(({ key, scope, presence }) => {
    const address = `${call.address}${type === 'cloud' ? (block.labels.at(-2) ?? 'module') : type}.${block.labels.at(-1)}${formatInstanceKey(key)}`
    return { type, address, block, origin, scope, run: call.run, presence, alias }
  })
}

function collectResources(call: ModuleCall, inherited: Inherited, result: RootResources): void {
  const { run, module } = call
  const mayHaveGrant = (file: ChartFile) =>
    mentionsCloudAccess(module) && /^module |_iam_|role_assignment/m.test(file.text())
  for (const file of module.files.filter(
    each => needsHclParser(each) || listLocalSources(each).length > 0 || mayHaveGrant(each),
  )) {
    const body = isOverrideFile(file) ? undefined : parseTerraformFile(file, run.parser)
    if (!body) result.unreadFiles.add(file)
    for (const block of body?.blocks ?? []) {
      if (block.type === 'module') collectFromCallee({ block, file }, call, inherited, result)
      const types = [findType({ block, file }, call), mayGrantAccess({ block, file }, call) && 'cloud']
      for (const type of types)
        if (type) result.resources.push(...listResourceInstances(type, { block, file }, call, inherited))
    }
  }
}

function collectFromCallee(placed: PlacedBlock, call: ModuleCall, inherited: Inherited, result: RootResources): void {
  const { block, file } = placed
  const source = readLocalSource(block)
  if (source === undefined) return
  const module = call.run.modules.byFolder.get(call.run.lookup.join(call.module.folder, source))
  const text = file.text().slice(block.start, block.end)
  if (!module)
    result.missingModules.push({
      title: `module ${source}`,
      origin: { file, start: block.start, end: block.end },
      why: 'missing',
      text,
    })
  if (!module || !call.run.modules.relevant.has(module) || inherited.folders.includes(module.folder)) return
  const aliases = passAliases(block, inherited)
  const folders = [...inherited.folders, module.folder]
  for (const { presence, ...instance } of listPossibleInstances(placed, call, inherited.presence)) {
    const callee = callModule(placed, instance, call)
    if (callee) collectResources(callee, { presence, aliases, folders }, result)
  }
}

export function findRootResources(root: ModuleCall): RootResources {
  const result: RootResources = { resources: [], unreadFiles: new Set(), missingModules: [] }
  collectResources(root, { presence: true, aliases: new Map(), folders: [root.module.folder] }, result)
  return result
}
