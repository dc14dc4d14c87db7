/** Gives every property the seed of its project. Without one, fast-check takes the time. */
import fc from 'fast-check'
import { seed } from '../amount.ts'

fc.configureGlobal({ seed })
