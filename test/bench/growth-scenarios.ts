import type { Files } from './commands.ts'
import {
  generateApplications,
  generateBase,
  generateCharts,
  generateCidrGroup,
  generateExpectations,
  generateLargeRole,
  generateLog,
  generateOverlays,
  generateReleases,
  generateRoles,
  HELMFILE,
  type Installer,
  SHELL_SCRIPT,
  TERRAFORM,
  TYPO,
} from './growth-files.ts'

/** A command, and input of any size for it. */
export interface Scenario {
  name: string
  /** N, the smaller of the two measured sizes. */
  size: number
  args: readonly string[]
  /** The committed files. */
  files: (size: number) => Files
  /** Files that are written after the commit. */
  changes?: (size: number) => Files
  /** Output that shows that the command did the work. */
  expected: (size: number) => RegExp
}

const expectTypo = (): RegExp => new RegExp(TYPO)

const checkReleases = (place: string, installer: Installer): Scenario => ({
  name: `check, N releases in ${place}`,
  size: 30,
  args: ['check'],
  files: size => generateReleases(size, installer),
  expected: expectTypo,
})

export const SCENARIOS: readonly Scenario[] = [
  {
    name: 'diff, a base with N overlays',
    size: 30,
    args: ['diff'],
    files: size => ({ ...generateBase('configmaps'), ...generateOverlays(size) }),
    changes: () => generateBase('configmaps, secrets'),
    expected: () => /secrets/i,
  },
  {
    name: 'allow in a folder, N applications elsewhere',
    size: 300,
    args: ['allow', 'list secrets -n default --as default/app', 'base'],
    files: size => ({ ...generateBase('configmaps'), ...generateApplications(size) }),
    expected: () => /^\+.*secrets/m,
  },
  {
    name: 'diff, N changed role files',
    size: 200,
    args: ['diff'],
    files: size => generateRoles(size, 'configmaps'),
    changes: size => generateRoles(size, 'configmaps, secrets'),
    expected: () => /secrets/i,
  },
  {
    name: 'check, N expectations and roles',
    size: 100,
    args: ['check'],
    files: size => ({ ...generateRoles(size, 'configmaps'), ...generateExpectations(size) }),
    expected: size => new RegExp(`team${size - 1}\\b`),
  },
  {
    name: 'diff, a changed group of N CIDRs',
    size: 1000,
    args: ['diff'],
    files: generateCidrGroup,
    changes: size => generateCidrGroup(size + 1),
    expected: () => /TCP 443/,
  },
  {
    name: 'explain --requests, N roles and their log',
    size: 50,
    args: ['explain', '--requests', 'audit.log'],
    files: size => ({ ...generateRoles(size, 'configmaps, pods'), ...generateLog(size) }),
    expected: () => /services/,
  },
  { name: 'check, a role with N rules', size: 300, args: ['check'], files: generateLargeRole, expected: expectTypo },
  { name: 'check, N charts', size: 30, args: ['check'], files: generateCharts, expected: expectTypo },
  checkReleases('a helmfile', HELMFILE),
  checkReleases('a shell script', SHELL_SCRIPT),
  checkReleases('Terraform, with roles', TERRAFORM),
]
