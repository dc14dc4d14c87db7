/** Combines the installers, the changes and the ways to call the command line. Each combination that can exist is a cell. */

import { CHANGES } from './changes.ts'
import { createAccount, type Files, listPaths, printKustomization, printYaml, removeMissingFiles } from './files.ts'
import { INSTALLERS } from './installers.ts'
import { APP, type Change, INITIAL_STATE, type Installer, type State, type Targets } from './model.ts'

export interface Call {
  /** The working folder, relative to the repository. */
  cwd: string
  paths: string[]
  /** Whether the call only covers the app's folder. */
  isFolder: boolean
  /** Configured targets that have nothing to do with the app. */
  otherTargets?: Targets
}

export const CALLS: Record<string, Call> = {
  whole: { cwd: '.', paths: [], isFolder: false },
  folder: { cwd: '.', paths: [APP], isFolder: true },
  inside: { cwd: APP, paths: [], isFolder: true },
  configured: { cwd: '.', paths: [], isFolder: false, otherTargets: { tools: { kustomize: 'tools' } } },
}

export interface Version {
  files: Files
  targets: Targets | undefined
}

export interface Cell {
  /** INSTALLER/CHANGE/CALL, which is also the name of the test. */
  id: string
  names: { installer: string; change: string; call: string }
  change: Change
  call: Call
  before: Version
  after: Version
}

export const listCells = (): Cell[] =>
  Object.entries(INSTALLERS).flatMap(([installerName, installer]) =>
    Object.entries(CHANGES)
      .filter(([, { needs }]) => needs.every(feature => installer.features.includes(feature)))
      .flatMap(([changeName, change]) => listCellsOfChange(installerName, installer, changeName, change)),
  )

function listCellsOfChange(installerName: string, installer: Installer, changeName: string, change: Change): Cell[] {
  const oldState = { ...INITIAL_STATE, ...change.before }
  const before = createVersion(installer, oldState)
  const after = createVersion(installer, { ...oldState, ...change.after })
  const cells = Object.entries(CALLS).map(([callName, call]) => {
    const names = { installer: installerName, change: changeName, call: callName }
    return { id: `${installerName}/${changeName}/${callName}`, names, change, call, before, after }
  })
  return cells.filter(isApplicable)
}

const createVersion = (installer: Installer, state: State): Version => ({
  files: removeMissingFiles(installer.createFiles(state)),
  targets: installer.createTargets?.(state),
})

/** A call for the app's folder needs a changed file in that folder, and a YAML file that remains there. */
function isApplicable({ names, change, call, before, after }: Cell): boolean {
  if (change.isHarmless) return names.call === 'whole'
  if (!call.isFolder) return true
  const paths = listPaths({ ...before.files, ...after.files }).filter(path => path.startsWith(`${APP}/`))
  const hasChangedFile = paths.some(path => before.files[path] !== after.files[path])
  return hasChangedFile && paths.some(path => path.endsWith('.yaml') && path in after.files)
}

const TOOLS_FILES: Files = {
  'tools/kustomization.yaml': printKustomization({ resources: ['account.yaml'] }),
  'tools/account.yaml': printYaml(createAccount('backup', 'tools')),
}

/** Adds an unrelated kustomization and the configuration to the installer's files. */
export function createRepository({ files, targets }: Version, { otherTargets }: Call): Files {
  const configuration = (targets ?? otherTargets) && { targets: { ...targets, ...otherTargets } }
  return { ...files, ...TOOLS_FILES, '.whichrule.yaml': printYaml(configuration) }
}
