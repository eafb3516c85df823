@import dev.muster.api.container.DeviceUse
@import java.util.List
@param List<DeviceUse> devices
<section class="section" id="devices">
  @template.heading(title = "Devices", note = "From the node's CDI files. Stand-alone containers may share them too.")
  @template.table(css = "responsive", head = @`
    <th>Device</th>
    <th>Reserved by</th>
    <th>Shared by</th>
  `, rows = @`
    @for(var device : devices)
      <tr>
        <th scope="row">
          ${device.names().getFirst()}
          @for(var name : device.names().subList(1, device.names().size()))
            <small>${name}</small>
          @endfor
        </th>
        <td data-label="Reserved by">@template.deviceTasks(tasks = device.reserved())</td>
        <td data-label="Shared by">@template.deviceTasks(tasks = device.shared())</td>
      </tr>
    @endfor
  `)
</section>
