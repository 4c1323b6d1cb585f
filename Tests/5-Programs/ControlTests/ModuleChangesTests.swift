import Messages
import Testing
import Units

@testable import Control

@Suite struct ModuleChangesTests {
  typealias Change = ApplyModuleResponse.Change

  @Test func describesEveryKindOfChange() {
    let off = Pause(note: "wrong prices", author: "ann")
    let changes = [
      Change(kind: "job", name: "a", change: "created", changedFields: ["schedule"]),
      Change(kind: "job", name: "b", change: "updated", changedFields: ["retry", "bundle"]),
      Change(
        kind: "job", name: "c", change: "unchanged", keptFields: ["enabled", "queue"],
        disabled: off),
      Change(kind: "job", name: "d", change: "unchanged"),
      Change(kind: "job", name: "e", change: "deleted", waiting: 4, running: 1),
      Change(kind: "schedule", name: "b/default", change: "unchanged", disabled: off),
      Change(kind: "schedule", name: "c/default", change: "absent"),
    ]
    let lines = ModuleChanges(tense: .would).lines(changes)
    #expect(
      lines == [
        "job a would be created, with its schedule", "job b would be updated: retry, files",
        "job c stays disabled (by ann): wrong prices; to enable it, use 'clusterctl job enable c'",
        "job c keeps its manually changed settings: queue",
        "job e would be deleted; 4 executions waiting, 1 execution running, which will continue; "
          + "to stop them, use 'clusterctl job delete e --live cancel'",
        "schedule b/default stays paused (by ann): wrong prices",
        "schedule c/default stays deleted, because its definition in the manifest "
          + "has not changed since it was deleted",
        "1 more unchanged",
      ])
    #expect(ModuleChanges(tense: .done).lines([changes[3]]).isEmpty)
    let will = ModuleChanges(tense: .will).lines([changes[0]])
    #expect(will == ["job a will be created, with its schedule"])
  }

  @Test func contentsCountTheHandlersOfListeners() {
    var module = Module()
    module.name = "m"
    module.moduleVersion = "1"
    module.state = .disabled
    module.handlers = [Module.Handler(schedule: "@daily"), Module.Handler()]
    module.listeners = [Module.Listener(event: "a")]
    #expect(ModuleText.handlerCount(module) == 3)
    #expect(ModuleText.contents(module) == "m 1: 3 handlers, 1 schedule, 1 listener")
    #expect(ModuleText.summary(module) == ModuleText.contents(module) + "  (disabled)")
  }
}
