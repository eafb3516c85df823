@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.volume.VolumesView
@param Frame frame
@param VolumesView view
@template.frame(frame = frame, content = @`
  <section class="section">
    @template.heading(title = "Volumes", note = "A local one is on the disk of a node.")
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
      <p class="muted">
        This list has the volumes that services use, and other named volumes with data on a node's disk or with backups.
        The page of each <a href="/nodes">node</a> lists all its volumes, anonymous and empty ones too, with their
        sizes.
      </p>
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
