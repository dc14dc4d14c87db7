import type { DocumentInfo } from '../../../server/src/lsp/protocol.ts'

/** "Audit policy · Kubernetes 1.36", "Audit policy (2) · Kubernetes 1.33-1.36" */
export function formatLanguageStatus({ objects, kubernetesVersion, newerVersion }: DocumentInfo): string {
  const titles = [...new Set(objects.map(({ title }) => title))]
  const what = titles.map(title => counted(title, objects.filter(object => object.title === title).length))
  const note = newerVersion ? ` (${newerVersion} is not known yet)` : ''
  return `${what.join(', ')} · Kubernetes ${kubernetesVersion}${note}`
}

const counted = (title: string, count: number): string => (count > 1 ? `${title} (${count})` : title)

export function formatProblemCount(count: number): string {
  if (count === 0) return 'no problems'
  return count === 1 ? '1 problem' : `${count} problems`
}
