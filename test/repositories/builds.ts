/** Compares each kustomization and chart of a repository with the objects that the real kustomize and Helm build. */

import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { basename, dirname, join } from 'node:path'
import { PassThrough } from 'node:stream'
import { createReuse } from '../../server/src/base/reuse.ts'
import { runSync } from '../../server/src/base/task.ts'
import { openGroupsAsCluster } from '../../server/src/cli/input/group.ts'
import { readFilesToCheck } from '../../server/src/cli/input/load-input.ts'
import { createTerminal } from '../../server/src/cli/terminal/terminal.ts'
import { findInstallableChart } from '../../server/src/workspace/charts/chart-target.ts'
import { folderPath } from '../../server/src/workspace/files/paths.ts'
import { wholeFile } from '../../server/src/workspace/files/source-file.ts'
import { createKustomizeBuilder } from '../../server/src/workspace/kustomize/build.ts'
import { createSnapshot, renewBudget, type Snapshot } from '../../server/src/workspace/snapshot/snapshot.ts'
import type { Build } from '../../server/src/workspace/targets/resource.ts'
import { findProgram } from '../cluster/control-plane/programs.ts'
import { type Comparison, compareObjects, listBuiltObjects } from '../cluster/kustomize/compare.ts'
import type { Fields } from '../cluster/kustomize/objects.ts'
import { LOG_WORKER } from '../setup/compiled-engine.ts'
import type { Checkout } from './checkout.ts'
import { parseObjects } from './manifests.ts'

interface BuildResults extends Comparison {
  /** The number of builds that the real program rejects, for example because they need a remote source. */
  readonly skipped: number
}

/** One build, for the real program and for Whichrule. */
interface Recipe {
  readonly title: string
  readonly program: 'kustomize' | 'helm'
  readonly args: readonly string[]
  /** Returns undefined if Whichrule finds no kustomization or chart in the folder. */
  build(snapshot: Snapshot): Build | undefined
}

const KUBERNETES_VERSION = '1.34'
const RELEASE = { release: 'sample', namespace: 'trial' }

/** Without Git and with an unreachable proxy, a remote source fails at once. Its content could change at any time. */
const OFFLINE = { PATH: '', HTTP_PROXY: 'http://127.0.0.1:1', HTTPS_PROXY: 'http://127.0.0.1:1' }

export async function compareBuilds({ folder, paths }: Checkout): Promise<BuildResults> {
  const recipes = listRecipes(paths)
  const snapshot = await loadSnapshot(folder)
  const comparisons: Comparison[] = []
  for (const recipe of recipes) {
    const output = await runProgram(recipe, folder)
    if (output !== undefined) comparisons.push(compareBuild(recipe, snapshot, output))
  }
  return {
    differences: comparisons.flatMap(({ differences }) => differences),
    total: comparisons.reduce((sum, { total }) => sum + total, 0),
    exact: comparisons.reduce((sum, { exact }) => sum + exact, 0),
    skipped: recipes.length - comparisons.length,
  }
}

/** Lists each kustomization, and each chart with its default values and with each values file in its folder `ci`. */
function listRecipes(paths: readonly string[]): Recipe[] {
  const findFolders = (name: RegExp) => paths.filter(path => name.test(basename(path))).map(dirname)
  const findValues = (chart: string) =>
    paths.filter(path => dirname(path) === join(chart, 'ci') && path.endsWith('.yaml'))
  return [
    ...findFolders(/^(kustomization\.ya?ml|Kustomization)$/).map(createKustomizeRecipe),
    ...findFolders(/^Chart\.yaml$/).flatMap(chart => [
      createHelmRecipe(chart, []),
      ...findValues(chart).map(file => createHelmRecipe(chart, [file])),
    ]),
  ]
}

const createKustomizeRecipe = (folder: string): Recipe => ({
  title: `kustomization ${folder}`,
  program: 'kustomize',
  args: ['build', `./${folder}`, '--load-restrictor=LoadRestrictionsNone'],
  build(snapshot) {
    const project = snapshot.project()
    const kustomization = project.kustomizationAt(folderPath(folder))
    return kustomization && runSync(createKustomizeBuilder(project, KUBERNETES_VERSION, createReuse())(kustomization))
  },
})

const createHelmRecipe = (folder: string, values: readonly string[]): Recipe => ({
  title: [`chart ${folder}`, ...values.map(file => basename(file))].join(' with '),
  program: 'helm',
  args: [
    ...['template', RELEASE.release, `./${folder}`, `--namespace=${RELEASE.namespace}`],
    ...[`--kube-version=${KUBERNETES_VERSION}.0`, '--include-crds', '--skip-tests'],
    ...values.map(file => `--values=${file}`),
  ],
  build(snapshot) {
    const chart = findInstallableChart({ helm: folder, values, ...RELEASE }, true, snapshot.project(), createReuse())
    return chart && runSync(chart.deploy({ kubernetesVersion: KUBERNETES_VERSION }))
  },
})

/** Reads the files as the command line does, but keeps the kinds of objects that no rule or answer needs. */
async function loadSnapshot(folder: string): Promise<Snapshot> {
  const { groups } = await readFilesToCheck(['.'], createQuietTerminal(folder))
  const { files, settings } = openGroupsAsCluster(groups, {}).snapshot
  return createSnapshot([...files.values()].map(wholeFile), settings)
}

function createQuietTerminal(folder: string) {
  const stream = new PassThrough().resume()
  const streams = { stdout: stream, stderr: stream, stdin: stream }
  return { ...createTerminal({ ...streams, env: {}, cwd: () => folder, uptime: () => 0 }), logWorker: LOG_WORKER }
}

/** Returns the output of the real program, or undefined if it rejects the build. */
async function runProgram({ program, args }: Recipe, cwd: string): Promise<string | undefined> {
  const options = { cwd, env: OFFLINE, encoding: 'utf8', maxBuffer: 2 ** 28 } as const
  const { status, stdout, error } = spawnSync(await findProgram(program), args, options)
  assert.ifError(error)
  return status === 0 ? stdout : undefined
}

/** Helm installs an object without a namespace into the release's namespace, and Whichrule's build already shows that. */
function withoutReleaseNamespace(object: Fields): Fields {
  const { namespace, ...metadata } = (object.metadata ?? {}) as Fields
  return namespace === RELEASE.namespace ? { ...object, metadata } : object
}

function compareBuild({ title, build }: Recipe, snapshot: Snapshot, output: string): Comparison {
  renewBudget(snapshot)
  const objects = listBuiltObjects(build(snapshot) ?? { resources: [], gaps: [] })
  const ours = objects.map(object => ({ ...object, fields: withoutReleaseNamespace(object.fields) }))
  const comparison = compareObjects(ours, parseObjects(output).map(withoutReleaseNamespace))
  return { ...comparison, differences: comparison.differences.map(one => ({ ...one, case: `${title}: ${one.case}` })) }
}
