/** A script or a file of Terraform that is too large, or cannot be read, can install anything. */

import { isScriptFileName, isTerraformFile } from '../base/file-names.ts'
import type { InstallerReader } from './plan.ts'

export const listSkippedInstallers: InstallerReader = ({ files }) =>
  files
    .filter(({ path }) => isScriptFileName(path) || isTerraformFile(path))
    .filter(({ unreadReason }) => unreadReason !== undefined)
    .map(file => ({
      // The module can have a plan with the name of this file.
      name: isTerraformFile(file.path) ? `${file.path}@skipped` : file.path,
      tool: isTerraformFile(file.path) ? 'Terraform' : 'helm',
      file,
      inputs: [],
      releases: [],
      unread: [{ title: file.path, why: 'skipped', message: file.unreadReason, text: '', affectsAllObjects: true }],
    }))
