import { contextBridge, ipcRenderer } from 'electron';
import { type Bridge, CALL_CHANNEL, type RouteUpdate, UPDATE_CHANNEL } from '../shared/api/ipc';

/** The page's only link to the main process. It forwards any route name, which the main process looks up in the window's route table. */
const bridge: Bridge = {
  call: (route, argument) => ipcRenderer.invoke(CALL_CHANNEL, route, argument),
  onUpdate(listener) {
    ipcRenderer.on(UPDATE_CHANNEL, (_event, route: string, update: RouteUpdate) => listener(route, update));
  },
};

contextBridge.exposeInMainWorld('kiosk', bridge);
