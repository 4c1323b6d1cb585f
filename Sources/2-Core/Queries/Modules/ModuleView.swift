public import Definitions
public import Messages
import StateMachine
import Units

extension Rendering {
  /// Converts a module to its message. NUL characters are removed, because a stored manifest may
  /// have strings that a message cannot carry.
  static func module(_ state: ModuleState) -> Module {
    var module = Module(name: state.name)
    module.id = text(state.id)
    module.version = state.number
    module.state = state.isEnabled ? .enabled : .disabled
    module.moduleVersion = state.release.withoutNUL
    module.bundle = state.bundle == .zero ? "" : state.bundle.description
    module.manifest = state.manifest
    module.description = state.description.withoutNUL
    module.handlers = state.handlers.map { handler in
      var item = Module.Handler(
        name: handler.definition.name, path: handler.definition.handler.withoutNUL)
      item.schedule = handler.schedule
      if item.schedule.isEmpty, let first = handler.schedules.first {
        item.schedule = (try? ScheduleValidation.expression(of: first)) ?? ""
      }
      item.timeout = handler.definition.statedTimeout
      item.retries = handler.definition.attempts - 1
      item.job = handler.definition.name
      return item
    }
    module.listeners = state.subscriptions.map {
      Module.Listener(
        event: $0.pattern, handler: $0.definition.handler.withoutNUL,
        predicate: $0.options.predicate, coalesce: $0.options.coalesces,
        reenter: $0.options.reenter, job: $0.definition.name)
    }
    module.emitters = state.emitters.map {
      Module.Emitter(event: $0.key, description: $0.value.withoutNUL)
    }
    for (index, declaration) in zip(module.emitters.indices, state.declarations) {
      module.emitters[index].schema = declaration.schema
    }
    module.routes = state.routes.map(\.message)
    module.disabled = state.disableRecord?.message
    module.history = state.history.map {
      Module.Version(
        version: $0.release, bundle: $0.bundle == .zero ? "" : $0.bundle.description,
        applyTime: time($0.applied), author: $0.author)
    }
    module.createTime = time(state.created)
    module.updateTime = time(state.updated)
    module.creator = state.creator
    return module
  }
}

extension StateMachine {
  func listModules(_ request: ListModulesRequest, _ visibility: Visibility) throws(Failure)
    -> QueryStep
  {
    let page = try Page(
      of: "modules", request.pageSize, request.pageToken, request.filter, request.orderBy,
      fields: ["name", .init("enabled", .flag), .init("create_time", .time)])
    let selected = page.select(
      modules.modules.filter { visibility.shows(module: $0.name) }, key: { $0.id.rawValue },
      { Rendering.module($0) },
      { module, field in
        switch field {
        case "name": return .text(module.name)
        case "enabled": return .flag(module.isEnabled)
        default: return .time(module.created)
        }
      })
    return .answer(
      ListModulesResponse(modules: selected.messages, nextPageToken: selected.token, counts: [])
        .encoded())
  }
}

extension ManifestCheck {
  /// The module that the manifest describes, or nil if the manifest has errors.
  public var module: Module? { state.map(Rendering.module) }

  /// The definitions of the module's jobs and listeners.
  public var definitions: [JobDefinition] { state?.definitions ?? [] }

  private var state: ModuleState? {
    guard let valid else { return nil }
    var state = ModuleState()
    state.apply(valid.manifest, bundle: .zero, bytes: valid.bytes)
    return state
  }
}
