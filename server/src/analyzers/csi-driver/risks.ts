import { findRisksBeyondCorrection, type Risk } from '../contract/risk.ts'
import { areModelsEqual } from '../shared/compare-lists.ts'
import type { DriverRuleContext } from './analysis/driver-context.ts'
import { type StoredDriver, toStoredDriver } from './model/served.ts'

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

/**
 * Checks whether an edit may give a CSI driver more access or expose more data, such as tokens for a new audience,
 * tokens outside `secrets`, or pod info. Any change of the name or fsGroupPolicy counts.
 */
function givesMore(oldDriver: StoredDriver, newDriver: StoredDriver): boolean {
  const oldAudiences = new Set(oldDriver.tokenRequests.map(({ audience }) => audience))
  return (
    oldDriver.name !== newDriver.name ||
    newDriver.tokenRequests.some(({ audience }) => !oldAudiences.has(audience)) ||
    (newDriver.tokenRequests.length > 0 &&
      oldDriver.serviceAccountTokenInSecrets === true &&
      !newDriver.serviceAccountTokenInSecrets) ||
    (newDriver.podInfoOnMount && !oldDriver.podInfoOnMount) ||
    newDriver.volumeLifecycleModes.some(mode => !oldDriver.volumeLifecycleModes.includes(mode)) ||
    newDriver.fsGroupPolicy !== oldDriver.fsGroupPolicy
  )
}
