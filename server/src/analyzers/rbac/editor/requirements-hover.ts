import { escapeMarkdown } from '../../../base/markdown.ts'
import type { Workload } from '../../../cluster/workload.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { formatPath, type Path } from '../../../yaml/path.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { type ComparedPermission, compareRequirement, joinIntoRequirements } from '../analysis/requirements/compare.ts'
import { formatRequirement } from '../analysis/requirements/requirement.ts'
import { listProgramsByContainer } from '../analysis/requirements/sources.ts'
import { indexDeployedRbac } from '../evaluate/deployed-index.ts'

const SECTIONS: readonly { status: ComparedPermission['status']; title: string; mark: string }[] = [
  { status: 'missing', title: 'Missing', mark: '✗' },
  { status: 'unknown', title: 'Unknown, because these files may not have all roles of its service account', mark: '?' },
  { status: 'granted', title: 'Granted', mark: '✓' },
]

/** Markdown with the permissions that the sidecar with the image at `path` needs, and which of them are granted. */
export function hoverRequirements(
  workload: Workload,
  path: Path,
  deployed: () => DeployedObjects,
  version: Minor,
): string | undefined {
  if (path.at(-1) !== 'image') return undefined
  const programs = listProgramsByContainer(workload, () => deployed().cluster, version).find(
    ([first]) => first && formatPath(first.path) === formatPath(path),
  )
  const requirements = programs?.flatMap(program => program.requirements) ?? []
  if (!programs?.[0] || requirements.length === 0) return undefined
  const grants = { index: deployed().memo(indexDeployedRbac), cluster: deployed().cluster }
  const permissions = requirements.flatMap(requirement => compareRequirement(requirement, workload, grants))
  return [
    `**${programs[0].name}** needs at least these permissions with these flags.`,
    ...SECTIONS.flatMap(section => formatSection(section, permissions, workload.namespace)),
  ].join('\n\n')
}

function formatSection(
  { status, title, mark }: (typeof SECTIONS)[number],
  permissions: readonly ComparedPermission[],
  ownNamespace: string,
): string[] {
  const lines = joinIntoRequirements(permissions.filter(permission => permission.status === status)).map(
    requirement => {
      const line = `- ${mark} ${escapeMarkdown(formatRequirement(requirement, ownNamespace))}`
      return status === 'missing' ? `${line}. ${requirement.consequence}` : line
    },
  )
  return lines.length > 0 ? [`${title}:`, lines.join('\n')] : []
}
