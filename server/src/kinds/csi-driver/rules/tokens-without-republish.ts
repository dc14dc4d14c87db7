import { defineRule } from '../../rule.ts'
import { fieldOrSpecPlace, isOff, setting } from '../advice-parts.ts'
import type { DriverReviewContext } from '../driver-review-context.ts'
import { exampleDriver, TOKEN_SPEC } from '../example.ts'
import { lifetimeOf } from '../served.ts'

export default defineRule<DriverReviewContext>()({
  id: 'csi/tokens-without-republish',
  severity: 'information',
  docs: {
    finds: 'A driver that gets tokens only once, when a volume is mounted.',
    why: 'Tokens expire, by default after an hour. The driver gets new ones only with the next NodePublishVolume call, and without requiresRepublish there is none while the pod runs. This is fine for a driver that reads data once, but breaks one that keeps the token.',
    ignores: 'If requiresRepublish is set to false, which is usually a decision, the severity is hint.',
    fixes: 'Sets requiresRepublish to true. The driver must support repeated NodePublishVolume calls.',
    bad: exampleDriver(TOKEN_SPEC.replace('  requiresRepublish: true\n', '')),
    good: exampleDriver(TOKEN_SPEC),
  },
  messages: {
    once: 'The driver gets tokens only once per mount, and they expire after {seconds} seconds. If it needs them longer, set requiresRepublish: true.',
  },
  check({ driver }, { report }) {
    const { tokenRequests } = driver
    if (tokenRequests.length === 0 || !isOff(driver, 'requiresRepublish')) return
    const seconds = Math.min(...tokenRequests.map(lifetimeOf))
    const change = setting(driver, 'requiresRepublish', true)
    const field = driver.given.has('requiresRepublish') ? 'requiresRepublish' : 'tokenRequests'
    report(
      'once',
      fieldOrSpecPlace(driver, field),
      { seconds },
      {
        severity: field === 'tokenRequests' ? 'information' : 'hint',
        fixes: [{ title: 'Set requiresRepublish to true', changes: [change] }],
      },
    )
  },
})
