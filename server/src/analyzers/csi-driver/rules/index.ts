import type { Rule } from '../../contract/rule.ts'
import type { DriverRuleContext } from '../analysis/driver-context.ts'
import attachWithoutAttacher from './attach-without-attacher.ts'
import featureGateOff from './feature-gate-off.ts'
import immutableChange from './immutable-change.ts'
import inlineModeMissing from './inline-mode-missing.ts'
import nameMismatch from './name-mismatch.ts'
import nameTooLong from './name-too-long.ts'
import rbacTokenCreate from './rbac-token-create.ts'
import reservedAttribute from './reserved-attribute.ts'
import semverPrerelease from './semver-prerelease.ts'
import tokenAudienceEmpty from './token-audience-empty.ts'
import tokenInSecretsTwoStep from './token-in-secrets-two-step.ts'
import tokenInSecretsUnknown from './token-in-secrets-unknown.ts'
import tokensInVolumeContext from './tokens-in-volume-context.ts'

/** In alphabetical order of their files. */
export const rules: readonly Rule<DriverRuleContext>[] = [
  attachWithoutAttacher,
  featureGateOff,
  immutableChange,
  inlineModeMissing,
  nameMismatch,
  nameTooLong,
  rbacTokenCreate,
  reservedAttribute,
  semverPrerelease,
  tokenAudienceEmpty,
  tokenInSecretsTwoStep,
  tokenInSecretsUnknown,
  tokensInVolumeContext,
]
