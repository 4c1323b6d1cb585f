internal import Control

/// The replacements for the previous release's commands and flags that have been removed.
enum RemovedNames {
  private static let replacements = [
    "job upgrade":
      "every job has the same defaults; 'clusterctl upgrade check' lists what an upgrade changes",
    "notice": "use 'clusterctl notification'", "notices": "use 'clusterctl notification'",
    "execution refuse": "use 'clusterctl execution reject'",
    "--cpu-permille": "use --cpu, which takes cores, such as 0.5",
    "--update-defaults":
      "use --overwrite, which also replaces manual edits; add --dry-run to see what it would change",
  ]

  static func advice(forCommand words: String) -> String? { replacements[words] }

  /// - Parameter flag: A flag with its dashes, which may be a `--no-` or `--unset-` form.
  static func advice(forFlag flag: String) -> String? {
    let names = ["--", "--no-", "--unset-"].filter { flag.hasPrefix($0) }
      .map { String(flag.dropFirst($0.count)) }
    return replacements[flag] ?? names.compactMap(FlagNames.replacement(forDeleted:)).first
  }
}
