import { capitalize } from '../../../base/wording.ts'
import { formatApiGroupPhrase } from '../../../kubernetes/api-groups.ts'
import { findResourceFault } from '../../../kubernetes/resource-fault.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import { atValue } from '../../../yaml/path.ts'
import { correctItemFix } from '../../shared/lists.ts'
import { joinShortList } from '../../shared/quoting.ts'
import { defineListCheck, type ResourceList, subresourceOf, withoutSubresource } from '../access-lists.ts'
import { findFaultyResources } from '../faulty-items.ts'

export const unknownResourceCheck = defineListCheck({
  messages: {
    word: '"{item}" {matches} nothing: resources are named by their lowercase plural. Use "{suggestion}".',
    'no-word': '"{item}" {matches} nothing: "{plural}" has no subresource "{subresource}".',
    near: '{Groups} no resource "{item}", so this {matches} nothing. Did you mean "{suggestion}"?',
    none: '{Groups} no resource "{item}", so this {matches} nothing.',
    'near-subresource':
      '{owner} no subresource "{subresource}", so this {matches} nothing. Did you mean "{suggestion}"?',
    'no-subresource': '{owner} no subresource "{subresource}", so this {matches} nothing.',
    'upper-case': '"{item}" {matches} nothing: resources are named by their lowercase plural.',
  },
  check({ grants }, { report, memo, version }) {
    for (const { item, fault, list, index } of memo(findFaultyResources)) {
      // kube-rbac-proxy can be told to check any name, and OpenShift uses this one.
      if (grants && item === 'namespace/metrics') continue
      const path = [...list.path, 'resources']
      const at = atValue([...path, index])
      const suggestion = correctSubresource(list, ('suggestion' in fault ? fault.suggestion : undefined) ?? '', version)
      const isRight = suggestion !== '' && isServed(list, suggestion, version)
      const fixes = isRight ? correctItemFix({ path, items: list.resources }, index, [suggestion]) : []
      const isGranted = (name: string) =>
        list.groups.length === 1 && list.groups.every(group => list.isCovered?.(group, name))
      switch (fault.fault) {
        case 'word': {
          const data = {
            item,
            suggestion,
            plural: withoutSubresource(suggestion),
            subresource: subresourceOf(suggestion),
          }
          report(isRight ? 'word' : 'no-word', at, data, {
            fixes,
            severity: isGranted(suggestion) ? 'hint' : 'warning',
          })
          break
        }
        case 'unknown': {
          // In a role, a name that resembles no resource is usually a leftover, especially next to other resources.
          const isLeftover = grants && !suggestion
          const isHarmless =
            !fault.sure || (isLeftover && list.resources.length > 1) || (suggestion !== '' && isGranted(suggestion))
          const visibleSeverity = isLeftover ? 'information' : 'warning'
          const severity = isHarmless ? 'hint' : visibleSeverity
          report(suggestion ? 'near' : 'none', at, { item, Groups: haveGroups(list), suggestion }, { fixes, severity })
          break
        }
        case 'subresource': {
          const owner = fault.resource === '*' ? 'Resources have' : `"${fault.resource}" has`
          const data = { owner, subresource: fault.subresource, suggestion }
          // Generated roles often list nonexistent subresources next to the resource itself, which is harmless.
          const harmless = fault.subresource === 'status' ? 'hint' : 'information'
          const isBeside = fault.subresource === 'status' && list.resources.includes(fault.resource)
          const severity = (grants || isBeside) && !suggestion ? harmless : 'warning'
          report(suggestion ? 'near-subresource' : 'no-subresource', at, data, { fixes, severity })
          break
        }
        case 'upper-case':
          report('upper-case', at, { item }, { severity: isGranted(`${item.toLowerCase()}s`) ? 'hint' : 'warning' })
      }
    }
  },
})

/** "The core group has", "Group "apps" and group "batch" have" */
function haveGroups({ groups }: ResourceList): string {
  const names = joinShortList(groups, 'and', formatApiGroupPhrase)
  return `${capitalize(names)} ${groups.length > 1 ? 'have' : 'has'}`
}

/** Corrects the subresource of a suggestion, which can be misspelled as well: "pod/logs" means "pods/log". */
function correctSubresource({ groups }: ResourceList, suggestion: string, version: Minor): string {
  if (!suggestion.includes('/')) return suggestion
  const faults = groups.map(group => findResourceFault(group, suggestion, version))
  if (faults.includes(undefined)) return suggestion
  return faults.find(fault => fault?.fault === 'subresource')?.suggestion ?? suggestion
}

/**
 * Checks whether the suggestion exists. For "namespace/healthz", the plural "namespaces/healthz" does not exist either.
 */
const isServed = ({ groups }: ResourceList, suggestion: string, version: Minor): boolean =>
  groups.some(group => !findResourceFault(group, suggestion, version))
