import { isTerraformFile, isTerraformVariablesFile } from '../../base/file-names.ts'
import { findModules, findOwningModule, listReachedModules } from '../../installers/terraform/modules.ts'
import { joinPath } from './paths.ts'
import type { SourceFile } from './source-file.ts'

/** A remote module can grant these, so a diff lists the changed lines that have them. */
const ADMIN_NAME = /system:masters|cluster-admin/

/**
 * Leaves out the modules of Terraform that have nothing to do with a release or an object, and their tfvars files. A
 * repository can have thousands, and each file of a snapshot costs time after every edit.
 */
export function withoutUnusedTerraform(files: readonly SourceFile[]): SourceFile[] {
  const modules = findModules({ files, join: joinPath })
  const used = new Set([...modules.relevant].flatMap(module => listReachedModules(module, modules)))
  const usedFiles = new Set([...used].flatMap(module => module.files))
  const isUsedVariablesFile = (file: SourceFile) => {
    const owner = findOwningModule(file, modules)
    return owner ? used.has(owner) : used.size > 0
  }
  return files.filter(
    file =>
      !isTerraformFile(file.path) ||
      ADMIN_NAME.test(file.text()) ||
      /helm (?:install|upgrade|template) /.test(file.text()) ||
      (isTerraformVariablesFile(file.path) ? isUsedVariablesFile(file) : usedFiles.has(file)),
  )
}
