internal import Glibc

/// The body templates that are shipped as files with Carillon.
enum SuppliedTemplates {
  static let names = ["discord", "google-chat", "ntfy", "pagerduty", "teams"]

  /// Returns the path of a template. An installed package keeps templates in `share`, next to
  /// `bin`. A checkout keeps them in `cluster`, next to `.build`; if `.build` is a symbolic link,
  /// they are found through the working directory.
  static func path(of name: String) throws(Problem) -> String {
    guard names.contains(name) else {
      throw Problem(
        "--template: unknown template '\(Table.cut(name, to: 80))'",
        hint: "use one of \(names.joined(separator: ", ")), or --body-file for a custom template",
        status: .usage)
    }
    let parts = program.split(separator: "/").dropLast()
    var folders = ["/\(parts.dropLast().joined(separator: "/"))/share/carillon"]
    if let build = parts.lastIndex(of: ".build") {
      folders.append("/\(parts[..<build].joined(separator: "/"))/cluster")
    }
    let paths = (folders + ["/usr/share/carillon", "cluster"]).map {
      "\($0)/templates/\(name).json"
    }
    guard let found = paths.first(where: { unsafe access($0, F_OK) == 0 }) else {
      throw Problem(
        "--template: \(name).json is not installed; looked for \(paths.joined(separator: ", "))",
        hint: "pass the file with --body-file; in a source checkout, it is in cluster/templates",
        status: .data)
    }
    return found
  }

  private static var program: String {
    guard let path = unsafe realpath("/proc/self/exe", nil) else { return "" }
    defer { unsafe free(path) }
    return unsafe String(cString: path)
  }
}
