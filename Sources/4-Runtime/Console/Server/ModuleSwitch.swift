import Gateway
import HTTPTypes
import HummingbirdCore
import Messages

/// Limits the lists to one module. A cookie remembers the choice.
struct ModuleSwitch: Sendable {
  static let address = Link("-", "module")
  private static let pages: [Link] = [
    .overview, .jobs, .executions, .schedules, .forecast, .eventGraph,
  ]
  /// An open page sends its module in this header, because another tab may have changed the cookie.
  private static let header = HTTPField.Name.named("Carillon-Module")
  private static let maxOffered: UInt32 = 100
  private static let maxNameBytes = 128

  private var names: [String] = []
  private var isCut = false

  static func isShown(at page: Link) -> Bool { pages.contains(page.withoutQuery) }

  static func read(_ node: NodeCaller) async throws -> ModuleSwitch {
    let list: ListModulesResponse = try await node.read(
      Methods.ModuleService.listModules, ListModulesRequest(pageSize: maxOffered))
    return ModuleSwitch(
      names: list.modules.map(\.name).sorted(), isCut: !list.nextPageToken.isEmpty)
  }

  static func chosen(in headers: HTTPFields) -> String {
    let name = headers[header] ?? Cookie.module.value(in: headers) ?? ""
    return isName(name) ? name : ""
  }

  /// Stores the choice and redirects to the first page of the list.
  static func choose(_ input: Parameters) throws(Failure) -> Response {
    let name = input["module"].trimmed
    guard isName(name) else {
      throw .field(
        "module", .fieldInvalid,
        """
        invalid module name: use up to \(maxNameBytes) letters, digits, dots, dashes and \
        underscores
        """)
    }
    var response = Response.redirect(to: SignIn.next(input).with("page", ""))
    response.headers.append(Cookie.module.set(name.isEmpty ? nil : name))
    return response
  }

  private static func isName(_ text: String) -> Bool {
    text.utf8.count <= maxNameBytes && text.allSatisfy(\.isSafeInName)
  }

  /// Returns nothing if there are no modules to choose between.
  func html(_ context: RequestContext) -> HTML {
    guard names.count > 1 || isCut || !context.module.isEmpty else { return "" }
    let action = ModuleSwitch.address.with("next", context.here.text)
    let choices = ([""] + names).map { name -> HTML in
      """
      <button name="module" value="\(value: name)"\(if: name == context.module, #" aria-current="true""#)>\
      \(name.isEmpty ? "All modules" : name)</button>
      """
    }
    let other: HTML = """
      <form method="post" action="\(action)"><input name="module" aria-label="Another module" \
      placeholder="Another module" required></form>
      """
    return """
      <details id="module-switch" class="menu" \
      data-module="\(value: context.module)"><summary>\(context.module.isEmpty ? "All modules" : "Module: " + context.module)</summary><div><form \
      method="post" \
      action="\(action)">\(choices)</form>\(if: isCut, other)</div></details>
      """
  }
}
