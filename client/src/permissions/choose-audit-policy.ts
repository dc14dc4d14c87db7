import { l10n, type QuickPickItem, window } from 'vscode'
import type { PermissionsParams } from '../../../server/src/lsp/protocol.ts'

type PolicyChoice = Pick<PermissionsParams, 'auditPolicy'>

/** Asks which audit policy wrote the logs. Returns undefined if the user cancels. */
export async function chooseAuditPolicy(): Promise<PolicyChoice | undefined> {
  const items: (QuickPickItem & { choice?: PolicyChoice })[] = [
    { label: 'EKS', description: l10n.t('The policy that Amazon publishes'), choice: { auditPolicy: 'eks' } },
    { label: 'AKS', description: l10n.t('The policy that Microsoft publishes'), choice: { auditPolicy: 'aks' } },
    { label: l10n.t('Select File...') },
    {
      label: l10n.t('Automatic'),
      description: l10n.t('The policies in the workspace'),
      choice: { auditPolicy: undefined },
    },
  ]
  const title = l10n.t('Select the audit policy that wrote the logs')
  const picked = await window.showQuickPick(items, { title })
  if (!picked || picked.choice) return picked?.choice
  const [file] = (await window.showOpenDialog({ title })) ?? []
  return file && { auditPolicy: { uri: file.toString() } }
}
