import Client
import Masking
import Messages
import Units

extension Module {
  var link: Link { .module(name) }

  /// The versions that a rollback can select. If a version was deployed several times, a rollback
  /// uses the latest deployment.
  var earlierReleases: [String] {
    var seen = Set<String>()
    return history.map(\.version).filter { seen.insert($0).inserted }
  }
}

extension RequestContext {
  func module() async throws -> Module {
    try await read(Methods.ModuleService.getModule, GetModuleRequest(module: name))
  }
}

/// `/modules`: the list of modules and the page of each module.
enum ModulePages {
  static func list(_ context: RequestContext) async throws -> Page {
    var listing = Listing(context, searching: "name")
    let list: ListModulesResponse = try await listing.read(
      Methods.ModuleService.listModules,
      ListModulesRequest(pageToken: listing.pageToken, filter: listing.filter), context)
    var table = Table(
      "modules",
      [
        "Module", "Version", "State", .init("Description", .wide), .init("Contents", .minor),
        .init("Updated", .named),
      ])
    for module in list.modules {
      table.add(
        module.name,
        [
          .link(module.name, module.link), .excerpt(module.moduleVersion), Badge.html(module.state),
          module.disabled == nil
            ? .muted(.excerpt(module.description)) : .author(of: module.disabled),
          "\(module.handlers.count.of("handler")), \(module.listeners.count.of("listener"))",
          .time(module.updateTime),
        ])
    }
    let nothing = listing.nothing(
      "module",
      otherwise:
        "No modules yet. A module is a directory with handlers and a YAML or JSON manifest.")
    return Page(
      "Modules",
      [
        .heading(
          "Modules",
          actions: [context.over(module: nil).button("Upload…", ModuleUpload.link, isMain: true)]),
        listing.box(example: "Search by name, or filter: enabled = false"),
        table.html(ifEmpty: nothing),
        listing.pager(list.nextPageToken),
      ])
  }

  static func one(_ whole: RequestContext) async throws -> Page {
    let module = try await whole.module()
    let isEnabled = module.state == .enabled
    let jobs = try await ModuleJobTable.html(module, whole)
    let context = whole.over(module: module.name)
    var history = Table("history", ["Version", "Deployed", .init("Deployed by", .wide), .actions])
    for (index, version) in module.history.enumerated() {
      let isNewest = !module.history[..<index].contains { $0.version == version.version }
      let back = (module.link / "rollback").with("module_version", version.version)
      history.add(
        String(index),
        [
          .excerpt(version.version), .time(version.applyTime), .person(version.author),
          isNewest ? context.button("Roll back…", back) : "",
        ])
    }
    let actions = [
      context.button("Upload new version…", ModuleUpload.link, isMain: true),
      context.button("Disable…", module.link / "disable"),
    ]
    let delete = context.button("Delete…", module.link / "delete", for: context.managerRole)
    let standstill = HTML.callout(
      .paused, "\(Badge.html(module.state)) \(HTML.author(of: module.disabled))",
      actions: context.formButton("Enable…", module.link / "enable", isMain: true)
        + context.permanenceButton(module.disabled, form: module.link / "disable"))
    return Page(
      "Module \(module.name)", refresh: 5,
      [
        .heading(
          "\(module.name) \(HTML.muted(.excerpt(module.moduleVersion)))",
          about: .line(
            .excerpt(module.description, bytes: 4_000), "updated \(HTML.time(module.updateTime))"),
          actions: isEnabled ? actions : [], menu: isEnabled ? [] : [delete]),
        isEnabled ? "" : standstill,
        .section(
          "Jobs",
          aside: .link(
            "View run history", Link.jobs.with("filter", FilterText.term("module", module.name))),
          jobs),
        .section("Routes", routes(module)),
        .section("Earlier versions", history.html(ifEmpty: "No earlier versions.")),
        .fold("Manifest", Payload(Passwords.hiding(inManifest: module.manifest)).html()),
      ])
  }

  private static func routes(_ module: Module) -> HTML {
    var table = Table(
      "routes",
      ["Route", .init("Publishes", .named), .init("Role", .named), .init("Endpoint", .wide)])
    for route in module.routes {
      let equal = route.dedupText
      let about = HTML.line(
        .excerpt(route.description),
        route.secret.isEmpty ? nil : "signature in \(HTML.code(route.signatureHeader))",
        route.timestampHeader.isEmpty ? nil : "timestamp in \(HTML.code(route.timestampHeader))",
        route.headers.isEmpty ? nil : "keeps \(HTML.code(route.headers.joined(separator: ", ")))",
        route.keyPointer.isEmpty ? nil : "key from \(HTML.code(route.keyPointer))",
        route.dedupWindow.map {
          "deduplicated by \(HTML.excerpt(equal)) within \(HTML.duration($0))"
        })
      table.add(
        route.route,
        [
          .text(route.route), .link(route.event, Link.events.with("name", route.event)),
          .text(
            route.secret.isEmpty ? route.role.word.lowercased() : "signed with \(route.secret)"),
          .line(.code("POST /api/v1/modules/\(module.name)/hooks/\(route.route)"), .muted(about)),
        ])
    }
    return table.isEmpty ? "" : table.html
  }
}
