// Made by tools/generate from proto/; do not edit.
// swift-format-ignore-file

import Definitions
import Messages
import Units

extension CodeChange {
  /// Whether any field's `changes_code` option applies to the change.
  var needsModuleRights: Bool {
    if new.keepBackground, !old.keepBackground { return true }
    if new.reuse, !old.reuse { return true }
    if affectsResourcesNetwork { return true }
    if affectsPayloadSchema { return true }
    if affectsIsolation { return true }
    if affectsMaskingDefaults { return true }
    if affectsMaskingRules { return true }
    if affectsEvent { return true }
    if affectsFilter { return true }
    return old.code != new.code
  }
}

extension Job {
  /// The fields are encoded because Swift can consider strings with different bytes equal.
  fileprivate var code: Bytes {
    var code = Job()
    code.secrets = secrets
    code.command = command
    code.shell = shell
    code.input = input
    code.environment = environment
    code.directory = directory
    code.user = user
    code.writablePaths = writablePaths
    code.launcher = launcher
    code.launcherOptions = launcherOptions
    if steps.contains(where: { $0.command != FlowStep().command || $0.on != FlowStep().on || $0.secrets != FlowStep().secrets || $0.user != FlowStep().user || $0.environment != FlowStep().environment || $0.launcher != FlowStep().launcher || $0.launcherOptions != FlowStep().launcherOptions || $0.inputs != FlowStep().inputs || $0.expectReboot != FlowStep().expectReboot || $0.keepBackground != FlowStep().keepBackground }) {
      code.steps = steps
      code.target.orEmpty.mode = target.orEmpty.mode
      code.target.orEmpty.count = target.orEmpty.count
      code.target.orEmpty.wave = target.orEmpty.wave
      code.target.orEmpty.wavePause = target.orEmpty.wavePause
      code.target.orEmpty.stopAfter = target.orEmpty.stopAfter
      code.target.orEmpty.waitForHost = target.orEmpty.waitForHost
      code.target.orEmpty.seenWithin = target.orEmpty.seenWithin
      code.target.orEmpty.wavePercent = target.orEmpty.wavePercent
      code.target.orEmpty.canary = target.orEmpty.canary
      code.mayMove = mayMove
      code.inheritValues = inheritValues
      code.strictOutputs = strictOutputs
      code.repeatOnChange = repeatOnChange
      code.cleanupScope = cleanupScope
    }
    guard code != Job() else { return [] }
    code.module = module
    code.handler = handler
    code.placement.orEmpty.required = placement.orEmpty.required
    code.placement.orEmpty.preferred = placement.orEmpty.preferred
    code.workspace = workspace
    code.edition = edition
    code.stopOnError = stopOnError
    code.sshHosts = sshHosts
    return code.encoded()
  }
}
