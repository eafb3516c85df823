@import dev.muster.manager.dashboard.view.Fix
@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.volume.VolumesView
@param Frame frame
@param VolumesView view
@template.frame(frame = frame, actions = view.hasTarget() ? null : @`
  @template.fix(frame = frame, fix = Fix.SET_TARGET, css = "primary")
`, content = @`
  <section class="section">
    @template.heading(title = "Volumes", note = "Anonymous and empty ones are only on their node's page.")
    <div class="stack">
      @template.filter(filter = view.volumes().filter(), what = "name, service, node")
      @if(!view.volumes().rows().isEmpty())
        @template.table(head = @`
          <th>Name</th>
          <th>Data on</th>
          <th>Services</th>
          <th>Driver</th>
        `, rows = @`
          @for(var row : view.volumes().rows())
            <tr>
              <th scope="row"><a href="/volumes/${row.name()}">${row.name()}</a></th>
              <td>
                @template.volumeNodes(row = row)
                @for(var problem : row.problems().stream().limit(2).toList())
                  <div>@template.status(mark = problem.mark(), text = problem.text())</div>
                @endfor
              </td>
              <td class="wide">@template.usedBy(users = row.users())</td>
              <td class="secondary">${row.driver()}</td>
            </tr>
          @endfor
        `)
      @endif
      @template.pager(page = view.volumes(), what = "volumes")
    </div>
  </section>
  @template.copies(copies = view.copies())
  @if(!view.clusterVolumes().isEmpty())
    <section class="section">
      @template.heading(title = "Cluster volumes", note = "A CSI driver keeps them outside the nodes.")
      @template.table(head = @`
        <th>Name</th>
        <th>Status</th>
        <th>Attached to</th>
        <th>Services</th>
        <th>Driver</th>
      `, rows = @`
        @for(var row : view.clusterVolumes())
          <tr>
            <th scope="row">${row.name()}</th>
            <td class="wide">@template.status(mark = row.mark(), text = row.status())</td>
            <td data-label="Attached to">${row.nodes()}</td>
            <td class="wide">@template.usedBy(users = row.users())</td>
            <td class="secondary">${row.driver()}</td>
          </tr>
        @endfor
      `)
    </section>
  @endif
`)
