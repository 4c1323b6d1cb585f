internal import ArgumentParser
internal import Control
internal import Messages
internal import Units

struct SettingsHistory: ListCommand {
  static let configuration = CommandConfiguration(
    commandName: "history", abstract: "List changes to the settings, newest first.",
    discussion: """
      Shows who changed each setting, with the old and the new value. The last 100 changes are \
      kept.

      Examples:
        clusterctl settings history
        clusterctl settings history -o json
      """)

  @OptionGroup var listing: ListOptions
  @OptionGroup var global: GlobalOptions

  func run(on cluster: Cluster) async throws {
    let found = try await Listing<Settings>(limit: 1_000) { size, token in
      let page: ListSettingsHistoryResponse = try await cluster.read(
        Methods.SettingsService.listSettingsHistory,
        ListSettingsHistoryRequest(pageSize: size, pageToken: token))
      return (page.settings, page.nextPageToken)
    }
    Printer(format: cluster.output).list(
      listing.limited(found.items), names: { "\($0.version)" }, table: SettingsHistory.table)
  }

  static func table(_ versions: [Settings], wide: Bool) -> Table {
    var table = Table(
      [
        .init("VERSION", .right), .init("TIME"), .init("BY"), .init("SETTING"), .init("FROM"),
        .init("TO"),
      ], width: wide ? nil : Terminal.width)
    for (later, earlier) in zip(versions, versions.dropFirst()) {
      let (new, old) = (FieldValues(of: later), FieldValues(of: earlier))
      let time = later.updateTime.map { TimeText.moment($0, now: TimeText.now()) } ?? ""
      for setting in Setting.all where new[setting.name] != old[setting.name] {
        table.add([
          "\(later.version)", time, People.name(later.author), setting.name, setting.text(in: old),
          setting.text(in: new),
        ])
      }
    }
    return table
  }
}
