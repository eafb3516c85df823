@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.VolumesView
@param Frame frame
@param VolumesView view
@template.frame(frame = frame, content = @`
<section class="part">
  <header><h2>Volumes</h2><p>Each is on the disk of a node.</p></header>
  <div class="stack">
  @template.filter(filter = view.volumes().filter(), what = "name, service, node")
  @if(!view.volumes().rows().isEmpty())
  <table class="fold">
    <thead><tr><th>Name</th><th>Data on</th><th>Services</th><th>Driver</th></tr></thead>
    <tbody>
    @for(var row : view.volumes().rows())
      <tr><th scope="row"><a href="/volumes/${row.name()}">${row.name()}</a></th><td>@if(row.nodes().isEmpty())<span class="soft">no node</span>@endif@for(int i = 0; i < row.nodes().size(); i++)@if(i > 0), @endif@if(row.nodes().get(i).mark().isTrouble())<i class="m ${row.nodes().get(i).mark().css()}"></i>@endif<a href="/nodes/${row.nodes().get(i).id()}">${row.nodes().get(i).name()}</a>@if(row.nodes().get(i).mark().isTrouble()) <span class="soft">${row.nodes().get(i).says()}</span>@endif@endfor@if(row.more() > 0) <span class="soft">and ${row.more()} more</span>@endif</td><td class="wide">@template.usedBy(users = row.users())</td><td class="less">${row.driver()}</td></tr>
    @endfor
    </tbody>
  </table>
  @endif
  @template.pager(page = view.volumes(), what = "volumes")
  </div>
</section>
`)
