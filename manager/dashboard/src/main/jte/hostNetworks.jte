@import dev.muster.api.NodeContents
@param NodeContents contents
@param String problem
@if(!problem.isEmpty())
  <p role="status">The networks cannot be shown. ${problem}</p>
@else
  @template.table(css = "responsive contents host-networks", head = @`
    <th>Network</th>
    <th>Subnet</th>
    <th>Running containers</th>
  `, rows = @`
    @for(var network : contents.getNetworksList())
      <tr>
        <th scope="row">
          ${network.getName()}
          <small>
            ${network.getDriver().isEmpty() ? "configuration only" : network.getDriver()}
            ${network.getInternal() ? "· internal" : ""}
          </small>
        </th>
        <td class="wide mono">
          @for(var subnet : network.getSubnetsList())
            <div class="nowrap">${subnet}</div>
          @endfor
        </td>
        <td class="wide">
          @if(network.getMembersCount() == 0)
            <span class="muted">None</span>
          @else
            <dl>
              @for(var member : network.getMembersList())
                <dt>
                  @if(member.getTaskId().isEmpty())
                    ${member.getName()}
                  @else
                    <a href="/tasks/${member.getTaskId()}">${member.getName().replaceAll("[.][a-z0-9]{25}", "")}</a>
                  @endif
                </dt>
                <dd class="mono">${String.join(" ", member.getAddressesList())}</dd>
              @endfor
            </dl>
          @endif
          @if(network.getMoreMembers() > 0)
            <small>and ${network.getMoreMembers()} more, which <code>docker network inspect</code> lists there</small>
          @endif
        </td>
      </tr>
    @endfor
  `)
  @if(contents.getMoreNetworks() > 0)
    <p class="muted">${contents.getMoreNetworks()} more are not shown: run <code>muster network ls</code> there.</p>
  @endif
@endif
