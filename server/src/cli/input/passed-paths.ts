/** Decides which files the user has passed to a command. Overlays and releases that were not read can use any other file. */

import { dirname, resolve } from 'node:path'
import type { TargetDefinition } from '../../api/target.ts'
import { isChartFile, isKustomization } from '../../base/file-names.ts'
import { once } from '../../base/memoize.ts'
import { isGlob } from '../../config/glob.ts'
import { isPathWithin } from '../../node/files/boundary.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { findInputFiles } from './find-files.ts'

interface CommandInput {
  pathArguments: readonly string[]
  /** The targets of --kustomize and --helm, or the configured one that --target names. */
  optionTargets: readonly TargetDefinition[]
  /** All targets that the command reads, apart from discovered ones. */
  definitions: readonly TargetDefinition[]
}

/** Returns a test for whether a file is one of the passed paths, or lies below one. */
export function createPassedTest(input: CommandInput, terminal: Terminal): (uri: string) => boolean {
  const { cwd } = terminal
  const passedPaths = once(() => listPassedPaths(input, terminal).map(path => resolve(cwd, path)))
  return uri => passedPaths().some(path => isPathWithin(path, resolve(cwd, uri)))
}

/** A target's last values file is its own, whereas an earlier one is usually common to several releases. */
const listPassedPaths = ({ pathArguments, optionTargets, definitions }: CommandInput, terminal: Terminal): string[] =>
  [
    ...pathArguments,
    ...findInputFiles(pathArguments.filter(isGlob), terminal).map(({ uri }) => uri),
    ...optionTargets.flatMap(listPathsOfOption),
    ...definitions.flatMap(({ values = [] }) => values.slice(-1)),
  ].map(path => (isKustomization(path) || isChartFile(path) ? dirname(path) : path))

/** With values files, a command is about one release of the chart. A named target only passes its last one. */
function listPathsOfOption({ name, kustomize, helm, values = [] }: TargetDefinition): readonly string[] {
  if (values.length === 0) return [kustomize ?? helm ?? []].flat()
  return name === undefined ? values : []
}
