import type { CheckOptions } from '../../api/problem.ts'
import { titleOfTarget } from '../../api/target-names.ts'
import { isKustomization } from '../../base/file-names.ts'
import { type Served, serveBuilt, serveText } from '../../features/as-served.ts'
import { applyToNamespace } from '../../objects/applied-to.ts'
import { wholeFile } from '../../workspace/files/source-file.ts'
import { createSnapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Command, ExitStatus } from '../arguments/command.ts'
import type { CliArguments } from '../arguments/declaration.ts'
import {
  CLUSTER_OPTIONS,
  formatOption,
  parseFeatureGatesOption,
  parseNamespaceOption,
  requireSingleVersion,
} from '../arguments/options.ts'
import { formatServedYaml, hideSettings } from '../formats/served.ts'
import { failAtExceededLimits } from '../input/exceeded-limits.ts'
import { PATHS_HELP } from '../input/find-files.ts'
import { reportGaps, targetsOfGroup } from '../input/gaps.ts'
import {
  describeSearchedInput,
  type FileGroup,
  narrowGroupToQuery,
  openFileGroup,
  resolveCheckOptions,
} from '../input/group.ts'
import { INPUT_OPTIONS } from '../input/input-options.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { withNamedChart } from '../input/named-chart.ts'
import { definesTarget, expandTargetOption, filterGroupsByTarget, pathsOrDefault } from '../input/target.ts'
import { iterateWithProgress } from '../terminal/progress.ts'
import type { Terminal } from '../terminal/terminal.ts'

const OPTIONS = {
  ...formatOption(['yaml']),
  'show-values': {
    description:
      "Also print the fields that can have a password: annotations, and all but the names, labels, images, ports and booleans of objects that are not policies. A Secret's data is never printed.",
  },
  ...INPUT_OPTIONS,
  ...CLUSTER_OPTIONS,
} as const

export const servedCommand: Command<typeof OPTIONS> = {
  name: 'served',
  summary: 'print objects as the API server stores them',
  examples: [
    'whichrule served network-policy.yaml',
    'whichrule served --helm charts/shop --set web.replicas=2',
    'kubectl create role reader --verb get --resource pods --dry-run=client -o yaml | whichrule served -',
  ],
  usage: ['[OPTIONS] [PATH…]'],
  notes: [
    'Prints network policies, roles, bindings, ServiceAccounts and CSIDrivers with defaults and without unknown fields. A comment explains each difference from your file. With -k, --helm or --target, the rendered objects of all other kinds are also printed.',
    PATHS_HELP,
  ],
  options: OPTIONS,
  exitStatus:
    '0 success, 1 an object is rejected or depends on a template, or there are no such objects, 2 the command failed, or a file could not be read.',
  run,
}

/**
 * Runs `whichrule served`: prints the objects as kube-apiserver would store them. Returns 1 for a rejection or no
 * objects.
 */
async function run(args: CliArguments<typeof OPTIONS>, terminal: Terminal): Promise<ExitStatus> {
  const { values: rawValues, positionals } = withNamedChart(args, terminal)
  const values = expandTargetOption(rawValues, terminal)
  const cliOptions = {
    kubernetesVersion: requireSingleVersion(values['kubernetes-version'], 'served'),
    featureGates: parseFeatureGatesOption(values['feature-gates']),
    namespace: parseNamespaceOption(values.namespace),
  }
  const { groups } = await readFilesToCheck(pathsOrDefault(positionals, values), terminal, values, cliOptions, {
    onlyPolicies: true,
  })
  const results =
    definesTarget(values) || values.target !== undefined
      ? serveTargets(groups, cliOptions, values.target, terminal)
      : groups.flatMap(group =>
          Array.from(iterateWithProgress(group.files, 'Checking files', terminal), file =>
            serveText(file, resolveCheckOptions(group, cliOptions)),
          ),
        )
  let printedCount = 0
  for (const { served: servedObjects, rejections } of results) {
    for (const object of values['show-values'] ? servedObjects : servedObjects.map(hideSettings))
      await terminal.out((printedCount++ > 0 ? '---\n' : '') + formatServedYaml(object))
    for (const { uri, range, message } of rejections)
      terminal.err(`${uri}:${range.start.line + 1}:${range.start.character + 1}: ${message}`)
  }
  const isRejected = results.some(({ rejections }) => rejections.length > 0)
  if (printedCount === 0 && !isRejected)
    terminal.err(
      `whichrule: no NetworkPolicies, roles, bindings, ServiceAccounts or CSIDrivers in ${describeSearchedInput(groups, 'Role')}.`,
    )
  return printedCount > 0 && !isRejected ? 0 : 1
}

/**
 * Kustomization fields that the built-in builder does not apply to the printed objects, because no answer needs them.
 */
const NOT_BUILT = /^(?:replicas|configMapGenerator|secretGenerator):/m

/**
 * Builds the charts and overlays with objects of every kind (`isWhole`), not only those that the analysis needs.
 * Returns the enabled objects as kube-apiserver would store them.
 */
function serveTargets(
  groups: readonly FileGroup[],
  cliOptions: CheckOptions,
  targetName: string | undefined,
  terminal: Terminal,
): Served[] {
  const fullGroups = groups.map(group => {
    const { snapshot, ...openGroup } = openFileGroup(group, cliOptions)
    const files = [...snapshot.files.values()].map(file =>
      group.around.includes(file) && file.objects().length === 0 ? { ...file, isWhole: true } : wholeFile(file),
    )
    return { ...openGroup, snapshot: createSnapshot(files, snapshot.settings) }
  })
  const selectedGroups = filterGroupsByTarget(fullGroups, targetName).map(narrowGroupToQuery)
  reportGaps(selectedGroups, terminal)
  failAtExceededLimits(selectedGroups, terminal)
  return selectedGroups.flatMap(openGroup =>
    targetsOfGroup(openGroup, terminal).map(({ source, path, files, resources }) => {
      const { fileAt } = openGroup.snapshot.project()
      if ([...files].some(filePath => isKustomization(filePath) && NOT_BUILT.test(fileAt(filePath)?.text() ?? '')))
        terminal.err(
          `whichrule: "replicas" and generators are not applied in ${titleOfTarget(openGroup.snapshot.nameOf(path))}.${source === 'entry point' ? '' : ' --external applies them.'}`,
        )
      const enabledResources = resources.filter(
        ({ object, optional: disabledPart }) => object.kind !== undefined && disabledPart === undefined,
      )
      const { namespace } = openGroup.options
      const objects = enabledResources.map(({ object }) =>
        namespace === undefined ? object : applyToNamespace(object, namespace),
      )
      return serveBuilt(objects, openGroup.options)
    }),
  )
}
