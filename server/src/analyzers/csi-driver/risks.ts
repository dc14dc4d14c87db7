import { areModelsEqual } from '../compare-lists.ts'
import { findRisksBeyondCorrection } from '../corrections.ts'
import type { Risk } from '../risk.ts'
import type { DriverRuleContext } from './driver-context.ts'
import { type StoredDriver, toStoredDriver } from './served.ts'

/**
 * Finds the reasons why an edit is unsafe to apply automatically. An edit "grants more" if it renames the driver, adds
 * a token audience, moves tokens out of secrets, enables pod info, adds a lifecycle mode, or changes fsGroupPolicy.
 */
export function findDriverRisks(before: DriverRuleContext, after: DriverRuleContext): Risk[] {
  const at = before.driver.path
  if (areModelsEqual(before.driver, after.driver)) return []
  if (before.rejected) return findRisksBeyondCorrection(before.object.root, after.object.root, at)
  if (before.driver.incomplete || after.driver.incomplete) return [{ would: 'depend on a template', at }]
  const [old, now] = [before, after].map(({ driver, serving }) => toStoredDriver(driver, serving))
  return old && now && givesMore(old, now) ? [{ would: 'grant more', at }] : []
}

function givesMore(old: StoredDriver, now: StoredDriver): boolean {
  const audiences = new Set(old.tokenRequests.map(({ audience }) => audience))
  return (
    old.name !== now.name ||
    now.tokenRequests.some(({ audience }) => !audiences.has(audience)) ||
    (now.tokenRequests.length > 0 && old.serviceAccountTokenInSecrets === true && !now.serviceAccountTokenInSecrets) ||
    (now.podInfoOnMount && !old.podInfoOnMount) ||
    now.volumeLifecycleModes.some(mode => !old.volumeLifecycleModes.includes(mode)) ||
    now.fsGroupPolicy !== old.fsGroupPolicy
  )
}
